script:
  - repeat: 4
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock. c2, c3 and c4 each watch their predecessor.
    when: holders == ['c1'] and len(waiting) == 3
  - say: "{{fixed ? 'In this recipe, a client checks the queue again when its watch fires.' : 'In this recipe, a client assumes it holds the lock as soon as its watch fires.'}}"
    when: c2.waits
    finally: "max_holders == (fixed ? 1 : 2)"
  - crash: c2
  - predict:
      ask: When c2's session expires, c3 will wake up. How many clients will then think they hold the lock?
      choices: ["0", "1", "2"]
      answer: = max_holders
      because: "The notification about c2's znode says nothing about c1. {{fixed ? 'c3 calls getChildren and finds c1 still ahead of it.' : 'c3 proceeds without checking.'}}"
    when: holders == ['c1'] and c3.waits
    finally: "max_holders == (fixed ? 1 : 2)"
  - if: = fixed
    do:
      - wait: 10s
      - conclude: "That was a spurious wakeup: it was not yet c3's turn. c3 now waits for c1."
        when: holders == ['c1'] and c3.waits and watch_events > 0
    else:
      - until: c3 holds
      - conclude: "That was a spurious wakeup: it was not yet c3's turn, because c1 still holds the lock."
        when: c1.holds and c3.holds
      - wait: 2s
  - release: c1
  - until: settled
  - release: holder
  - until: settled
  - release: holder
