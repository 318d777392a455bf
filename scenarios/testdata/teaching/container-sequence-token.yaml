# last-check: the sequence number fails as a token if the lock's parent is deleted and created again.
title: The parent is a container
chapter: Tests
goal: The account rejects the rightful holder, although there is no fault.
processes:
  c1: [acquire, read, write, release, acquire, read, write, release]
  c2: [acquire, read, write, release]
lock: |
  def acquire(my):
      my.place = create("q/lock-", EPHEMERAL_SEQUENTIAL, parents = CONTAINER)
      my.fence = int(my.place[-10:])
      while True:
          queue = by_number(children("q"), "lock-")
          at = queue.index(my.place)
          if at == 0:
              return
          departure = watch("q/" + queue[at - 1])
          if departure:
              wait(departure)

  def release(my):
      delete("q/" + my.place)
script:
  - start: c1
  - until: c1 done
  - wait: 70s
  - start: c2
  - wait: 5s
expect:
  - writes.accepted == 2
  - c2.phase == "failed"
