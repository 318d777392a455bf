title: Lock ordering
chapter: Advanced locks
goal: See how two locks can deadlock when they are acquired in different orders.
tags: [deadlock, lock order, several locks, circular wait]
questions:
  - Why do two clients deadlock when each takes two locks?
  - In what order should I acquire several locks?
  - Is the ZooKeeper lock deadlock-free?
source: https://www.postgresql.org/docs/current/explicit-locking.html#LOCKING-DEADLOCKS
text: |
  To transfer money between two accounts, a client must lock both. c1 transfers from `left` to
  `right`, and c2 from `right` to `left`. Each locks its source account first.

  Both clients get their first lock, then wait for the one that the other holds. They deadlock even
  though nothing has crashed.

  With `fixed=true`, both clients acquire the locks in the **same order**. Only the holder of the
  first lock ever requests the second.
params:
  fixed: {default: false, about: acquire the locks in the same order}
locks: [left, right]
processes:
  c1: [acquire: left, hold, acquire: right, hold, release: right, release: left]
  c2: [acquire: "= fixed ? 'left' : 'right'", hold, acquire: "= fixed ? 'right' : 'left'", hold, release: left, release: right]
lock: queue
script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - say: "{{fixed ? 'Each client needs both locks, and both start with “left”. c1 got it first.' : 'Each client needs both locks. c1 has started with “left”, and c2 with “right”.'}}"
    when: "c1.holds and (fixed ? c2.waits : c2.holds)"
  - predict:
      ask: How many of the two clients will eventually get both locks?
      choices: ["0", "1", "2"]
      answer: "= c1.waits and c2.waits ? 0 : len(acquired) == 4 ? 2 : 'not yet'"
      because: A client keeps its first lock while it waits for the second. That is safe only if both start with the same lock.
    when: c1.holds
  - go on: c1
  - until: settled
  - if: = fixed
    do:
      - say: c2 holds no lock while it waits, so c1 was able to acquire both.
        when: acquired == ['c1', 'c1'] and c2.waits
      - go on: c1
      - until: c2 holds
      - go on: c2
      - until: settled
      - conclude: Each client got both locks in turn. A consistent lock order prevents the deadlock.
        when: acquired == ['c1', 'c1', 'c2', 'c2']
        end: true
      - go on: c2
    else:
      - go on: c2
      - until: settled
      - conclude: Each client holds the lock that the other needs. An inconsistent lock order has caused a deadlock.
        when: "all([c1, c2], #.holds and #.waits)"
        end: true
expect:
  - max_holders == 1
  - "acquired == (fixed ? ['c1', 'c1', 'c2', 'c2'] : ['c1', 'c2'])"
  - "len(waiting) == (fixed ? 0 : 2)"
card:
  term: Lock order
  means: The order in which a client acquires several locks. If all clients use the same order, they cannot wait for each other in a cycle.
  saw: "successful acquires: {{len(acquired)}} of 4, clients blocked forever: {{len(waiting)}}"
  next: {fixed: true}
