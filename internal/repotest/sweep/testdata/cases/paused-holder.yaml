title: The holder pauses
chapter: Mine
goal: Try it.
lock: redis
world: {lease: 5s}
processes: 3
job: {hold: 2s}
script: [start: c1, until: c1 holds, start: c2, start: c3, wait: 1s, pause: c1, wait: 20s]
