title: A semaphore in a sorted set
chapter: Locks in Redis
goal: Find out how a semaphore with two permits admits three clients.
tags: [redis, semaphore, sorted set, faulty recipe]
questions:
  - How do I build a counting semaphore in Redis?
  - Why does my semaphore admit too many clients?
source: https://github.com/josiahcarlson/redis-in-action/blob/00744ccb3c745be49d6b8a095fd730faabebbd48/python/ch06_listing_source.py
text: |
  A service accepts two connections at a time, so its clients share a semaphore. Each client has a
  numbered ticket in a **sorted set**, and the two lowest tickets hold the permits.

  The service occasionally reports a third connection, although no client has crashed and no message
  has been lost. Find the cause and fix the lock. To keep the code short, neither it nor the solution
  reclaims the permits of crashed clients, so two crashes block both forever.
params:
  fixed: {default: false, about: run the solution}
processes: [A, B, C]
lock: "= fixed ? 'redis-tickets-atomic' : 'redis-tickets'"
script:
  - delay: {node: A, by: 1s}
  - say: Each client takes a ticket from a counter (INCR), adds it to a sorted set (ZADD), and counts the tickets ahead of it (ZRANK). The two lowest tickets hold the permits. A has a slow network.
  - start: A
  - wait: 1500ms
  - predict:
      ask: "{{fixed ? 'A has ticket 1, which is already in the set. B and C arrive now. How many clients will hold a permit at the same time?' : 'A has ticket 1, which is not in the set yet. B and C arrive now. How many clients will hold a permit at the same time?'}}"
      choices: ["1", "2", "3"]
      answer: = max_holders
      because: "{{fixed ? 'C found two tickets ahead of its own.' : 'Each client was among the first two when it checked.'}}"
    finally: "max_holders == (fixed ? 2 : 3)"
  - start: B
  - until: B holds
  - start: C
  - if: = not fixed
    do:
      - wait: 250ms
      - say: Both permits are taken. C counted only one ticket ahead of its own, because ticket 1 is still on its way to A.
        when: holders == ['B', 'C'] and 'A' in waiting
      - wait: 750ms
      - say: Ticket 1 joins the set late and pushes C into third place, but C has already entered.
        when: holders == ['B', 'C'] and 'A' in waiting
        finally: max_holders == 3
  - until: A holds
  - conclude: "{{fixed ? 'One script takes a ticket and adds it, so tickets join the set in order. C waits behind A and B.' : \"This is a race: B and C took both permits between A's INCR and its ZADD. The two must be one atomic step, such as a script.\"}}"
    when: "fixed ? A.holds and B.holds and 'C' in waiting : len(holders) == 3"
    end: true
  - release: B
  - until: C holds
  - release: C
  - release: A
expect:
  - "max_holders == (fixed ? 2 : 3)"
  - len(acquired) == 3
card:
  term: Sorted set
  means: A Redis value whose members are ordered by score. A member's rank is the number of members ahead of it.
  saw: "2 permits, max concurrent holders: {{max_holders}}"
  next: {fixed: true}
mend:
  ask: Fix the semaphore so that two clients can hold a permit at once, but never three.
  hints:
    - Compare the order of the tickets with the order in which they appeared in the sorted set.
    - When C checked its rank, A had the lowest ticket but had not added it yet.
    - Run `INCR` and `ZADD` in one Lua script, with `eval(script, keys, arguments)`.
  solution: redis-tickets-atomic
  properties:
    - exclusion
    - sharing: {processes: [kim, al, zoe], together: [kim, al]}
    - reuse: {processes: {kim: null, al: [acquire, hold, release], zoe: [acquire, hold, release]}}
