title: Two locks in one table
chapter: Mine
goal: Hold different rows.
lock: table-connection
locks: [a, b]
processes:
  ann: [acquire: a, hold: 1s, release: a]
  ben: [acquire: b, hold: 1s, release: b]
script:
  - start: all
  - wait: 10s
