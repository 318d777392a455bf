title: T
chapter: C
goal: G
lock: sql-maxticket.star
processes: 3
job: {hold: 1s}
script:
  - start: all
  - wait: 30s
