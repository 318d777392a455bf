title: T
chapter: C
goal: G
lock: sql-tx-read-write.star
processes: 3
job: {hold: 1s}
script:
  - start: all
  - wait: 30s
