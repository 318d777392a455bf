title: herd
chapter: Counterexample
goal: See how the lock fails.
world:
  servers: 1
  tick: 3s
  timeout: 9s
  latency: 1ms
  jitter: 0s
  new_session: true
lock: herd
processes: 3
job:
  - acquire
  - hold
  - release
script:
  - say: In this run, more clients hold the lock than it allows.
  - start: c1
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - release: c1
  - expire: c1
  - take:
      at: c1
      from: zk
  - fire:
      at: c1
      timer: retry
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - take:
      at: c1
      from: zk
  - fire:
      at: c1
      timer: retry
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - start: c2
  - take:
      at: zk
      from: c2
  - take:
      at: c2
      from: zk
  - take:
      at: zk
      from: c2
  - take:
      at: c2
      from: zk
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - take:
      at: zk
      from: c1
  - take:
      at: c1
      from: zk
  - take:
      at: c1
      from: zk
  - start: c3
  - take:
      at: zk
      from: c3
  - take:
      at: c3
      from: zk
  - take:
      at: zk
      from: c3
  - take:
      at: c3
      from: zk
  - stop: The counterexample ends here.
expect:
  - max_holders == 2
  - session.expired == 1
  - acquired == ["c1","c2","c3"]
card:
  term: Counterexample
  means: In this run, more clients hold the lock than it allows.
