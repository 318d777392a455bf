title: The herd effect (branch)
chapter: Waiting for a lock
goal: See what a release costs when every waiter watches the same znode.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
  - "https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkWatches"
text: |-
  A branch of the lesson herd:
  
  - 0.028 s: crash c1
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: herd
processes: 5
job:
  - acquire
  - hold
  - release
script:
  - say: 5 clients need the same lock. They request it from the ZooKeeper server, zk, one at a time.
  - start: c1
  - until: event 16
  - start: c2
  - until: event 33
  - start: c3
  - until: event 50
  - start: c4
  - until: event 67
  - start: c5
  - until: event 84
  - crash: c1
  - until: event 158
  - release: c2
  - until: event 218
  - release: c3
  - until: event 252
  - release: c4
  - until: event 275
  - release: c5
expect:
  - max_holders == 1
  - session.expired == 1
  - acquired == ["c1","c2","c3","c4","c5"]
