script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - say: c1 acquires a lock that it already holds. The key stores a hold count.
    when: holders == ['c1']
    finally: "count(acquired, # == 'c1') == 2"
  - go on: c1
  - until: settled
  - predict:
      ask: c1 now releases the lock once. When will c2 get it?
      choices:
        now: immediately
        release: after another release
        expiry: when the lease expires
      answer: "= c2.acquired_ms < 0 ? 'not yet' : c2.acquired_ms - c1.released_ms < 1000 ? 'now' : c2.acquired_ms - c1.released_ms < 10000 ? 'release' : 'expiry'"
      because: The hold count was 2, and the lock becomes available only when it reaches 0.
    when: acquired == ['c1', 'c1'] and 'c2' in waiting
    finally: c2.acquired_ms - c1.released_ms >= 1000
  - go on: c1
  - wait: 2s
  - say: The hold count is now 1, so c1 still holds the lock.
    when: holders == ['c1'] and c1.released_ms >= 0
  - go on: c1
  - until: c2 holds
  - conclude: The second release lowered the count to 0. Only then did the script delete the key and notify c2.
    when: acquired == ['c1', 'c1', 'c2'] and violations == 0
  - release: c2
