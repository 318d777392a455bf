title: Clients take turns
chapter: Mine
goal: Try it.
lock: queue
processes: 3
job: {hold: 5s}
script: [start: all, until: ended]
