title: The database crashes under a row lock
chapter: Mine
goal: See whether the row survives.
lock: table
processes: 2
job: {hold: 5s}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - wait: 1s
  - crash: db
  - wait: 1s
  - restart: db
  - until: ended
