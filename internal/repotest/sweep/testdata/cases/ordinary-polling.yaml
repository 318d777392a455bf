title: Clients poll for a key
chapter: Mine
goal: Try it.
lock: redis
processes: 3
job: {hold: 2s}
script: [start: all, until: ended]
