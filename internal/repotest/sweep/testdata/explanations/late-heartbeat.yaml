title: Session expiry (branch)
chapter: Holder failures
goal: See how a partitioned client can lose the lock without knowing it.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions"
  - https://github.com/apache/zookeeper/pull/2058
text: |-
  A branch of the lesson session-expiry:
  
  - 3.022 s: cut c2
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue
processes: 3
job:
  - acquire
  - hold
  - release
script:
  - start: c1
  - until: event 19
  - start: c2
  - until: event 40
  - start: c3
  - until: event 61
  - say: c1 holds the lock. c2 is waiting for c1, and c3 is waiting for c2.
  - until: event 74
  - wait: 1.004s
  - say: A network partition blocks c1's heartbeats.
  - cut: c1
  - cut: c2
  - until: event 105
  - heal: c1
  - until: event 211
  - release: c1
  - until: event 231
  - release: c3
expect:
  - max_holders == 1
  - session.expired == 1
  - acquired == ["c1","c3"]
