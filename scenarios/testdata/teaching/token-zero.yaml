# docs/recipes.md: 0, the first sequence number, is a fencing token like any other.
title: A late write with token 0
chapter: Teaching
goal: The account refuses the first holder's late write.
processes:
  c1: [acquire, read, hold, write, release]
  c2: [acquire, read, write, release]
lock: |
  load("queue.star", "give_up", "release", take = "acquire")

  def acquire(my):
      take(my)
      my.fence = int(my.place[-10:])
script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - pause: c1
  - until: c2 holds
  - wait: 1s
  - release: c1
  - resume: c1
  - wait: 1s
expect:
  - writes.accepted == 1
  - writes.refused == 1
