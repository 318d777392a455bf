script:
  - start: c1
  - until: settled
  - start: c2
  - until: settled
  - say: Each client needs two locks, “left” and “right”. c1 already holds “left”.
    when: c1.holds
  - predict:
      ask: How many of the two clients will eventually get both locks?
      choices: ["0", "1", "2"]
      answer: "= c1.waits and c2.waits ? 0 : len(acquired) == 4 ? 2 : 'not yet'"
      because: It depends on the lock order. If both clients start with the same lock, one of them waits without blocking the other.
    when: c1.holds
  - go on: c1
  - if: = fixed
    do:
      - until: settled
      - say: c2 holds no lock while it waits, so c1 was able to acquire both.
        when: acquired == ['c1', 'c1'] and c2.waits
      - go on: c1
      - until: c2 holds
      - go on: c2
      - until: settled
      - conclude: Each client got both locks in turn. A consistent lock order prevents the deadlock.
        when: acquired == ['c1', 'c1', 'c2', 'c2']
      - go on: c2
    else:
      - go on: c2
      - until: settled
      - conclude: Each client holds the lock that the other needs. An inconsistent lock order has caused a deadlock.
        when: "all([c1, c2], #.holds and #.waits)"
