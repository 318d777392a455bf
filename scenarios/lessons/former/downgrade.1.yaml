script:
  - start: w1
  - until: w1 holds
  - start: w2
  - until: w2 waits
  - say: w1 holds the write lock, and w2 is waiting. w1 now downgrades to a read lock.
    when: holders == ['w1'] and w2.waits
    finally: "count(acquired, # == 'w1') == 2"
  - predict:
      ask: How long will w2 wait?
      choices:
        write: until w1 stops writing
        read: until w1 stops reading
      answer: "= w2.acquired_ms < 0 ? 'not yet' : w1.released_ms < 0 or violations > 0 ? 'write' : 'read'"
      because: w2 proceeds as soon as w1's write znode is deleted. It waits for the read only if w1 keeps that znode until it stops reading.
    when: holders == ['w1'] and w2.waits
    finally: "violations == (fixed ? 0 : 1)"
  - go on: w1
  - until: settled
  - if: = fixed
    do:
      - say: w1 is now reading, but it has kept its write znode, so w2 is still waiting.
        when: acquired == ['w1', 'w1'] and w2.waits
      - release: w1
      - until: w2 holds
      - conclude: "The downgrade worked: w2 got the lock only after w1 finished reading."
        when: w2.holds and violations == 0
    else:
      - conclude: The downgrade let w2 acquire the lock. It can now change the data that w1 is reading.
        when: w1.holds and w2.holds
      - wait: 1s
      - release: w1
      - until: settled
  - release: w2
