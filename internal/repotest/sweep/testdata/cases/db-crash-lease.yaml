title: The database crashes under a lease
chapter: Mine
goal: Try it.
lock: table-lease
processes: 2
job: {hold: 3s}
script: [start: c1, until: c1 holds, start: c2, wait: 1s, crash: db, wait: 1s, restart: db, until: ended]
