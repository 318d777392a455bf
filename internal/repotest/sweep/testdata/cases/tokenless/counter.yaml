title: Counter
chapter: Mine
goal: Try my lock.
lock: counter.star
processes: 2
job: {hold: 1s}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - wait: 4s
