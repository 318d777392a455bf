# last-check: the czxid survives the deletion of the lock's parent.
title: The parent is a container
chapter: Tests
goal: The account accepts every holder.
processes:
  c1: [acquire, read, write, release, acquire, read, write, release]
  c2: [acquire, read, write, release]
lock: |
  def acquire(my):
      my.place = create("q/lock-", EPHEMERAL_SEQUENTIAL, parents = CONTAINER)
      my.fence = exists("q/" + my.place).czxid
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
  - writes.accepted == 3
  - writes.refused == 0
  - c2.phase == "done"
