title: A paused holder
chapter: Mine
goal: Lose a lease.
world: {lease: 4s}
lock: sql-own-dialect.star
processes: 2
job: {hold: 1s}
script:
- start: c1
- until: c1 holds
- pause: c1
- start: c2
- until: c2 holds
- resume: c1
- wait: 5s
