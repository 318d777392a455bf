title: T
chapter: C
goal: G
lock: sql-trylock.star
processes: 3
job: {hold: 1s}
script:
  - start: all
  - wait: 30s
