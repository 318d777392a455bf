script:
  - if: = fixed
    do:
      - start: c1
      - until: c1 holds
      - say: c1 holds the lock, and the leader decides when its session expires.
        when: holders == ['c1']
      - jump clock: {node: leader, by: 1h}
    else:
      - cut: {node: c1, from: r4}
      - cut: {node: c1, from: r5}
      - start: c1
      - until: c1 holds
      - say: c1 holds the lock on r1, r2 and r3. Each master expires the key by its own clock.
        when: holders == ['c1']
      - jump clock: {node: r3, by: 1m}
  - predict:
      ask: c2 now requests the lock. How many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: A clock jump expires a lock early only if the server measures timeouts with the wall clock.
    when: holders == ['c1']
  - start: c2
  - wait: 3s
  - conclude: "{{fixed ? 'c2 is still waiting. ZooKeeper times sessions with a monotonic clock, which cannot be set.' : 'c2 also got the lock, because r3 expired the key by its wall clock. A monotonic clock would not have jumped.'}}"
    when: "fixed ? holders == ['c1'] and c2.waits : c1.holds and c2.holds"
  - release: c1
  - wait: 1s
  - release: c2
