title: The queue lock (branch)
chapter: Waiting for a lock
goal: Avoid the herd effect by having each client watch only its predecessor.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
text: |-
  A branch of the lesson queue:
  
  - 0.074 s: crash zk3
  - 1.087 s: give up c2
world:
  servers: 3
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue
processes: 5
job:
  - acquire
  - hold
  - release
script:
  - say: 5 clients request the lock, one at a time. Each gets a number that marks its position in the queue.
  - start: c1
  - until: event 54
  - start: c2
  - until: event 105
  - start: c3
  - until: event 152
  - start: c4
  - until: event 203
  - start: c5
  - until: event 254
  - crash: zk3
  - until: event 391
  - give up: c2
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1"]
