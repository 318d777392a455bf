title: Check, then create
chapter: Mine
goal: A client ignores the result of its create, and so thinks it holds a lock that it never had.
lock: check-then-create.star
processes: 2
job: {hold: 5s}
script:
  - start: all
  - wait: 2s
