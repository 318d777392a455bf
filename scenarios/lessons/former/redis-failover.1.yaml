script:
  - say: The lock is a key on the master, r1. Its replica, r2, lags by {{lag}}, and takes over if r1 crashes.
  - wait: 100ms
  - start: A
  - until: A holds
  - wait: 10ms
  - say: "{{wait ? 'A used WAIT to confirm that r2 has the key.' : 'Acknowledging a write before the replicas have it is called asynchronous replication.'}}"
    when: holders == ['A']
  - predict:
      ask: r1 is about to crash, and B will request the lock from r2. How many clients will then think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: r2 has only the writes that r1 sent before it crashed.
    when: holders == ['A']
  - crash: leader
  - start: B
  - wait: = down_after + duration("10s")
  - conclude: A lock survives a failover only if its key has reached the replica that is promoted.
  - restart: leader
  - wait: 15s
  - release: A
  - until: B holds
  - release: B
