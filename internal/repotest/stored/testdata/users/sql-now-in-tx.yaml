title: T
chapter: C
goal: G
lock: sql-now-in-tx.star
processes: 3
job: {hold: 1s}
script:
  - start: all
  - wait: 30s
