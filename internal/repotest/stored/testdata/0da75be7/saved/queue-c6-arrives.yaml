title: The queue lock (branch)
chapter: Waiting for a lock
goal: Avoid the herd effect by having each client watch only its predecessor.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
text: |-
  A branch of the lesson queue:
  
  - 0.038 s: give up c3
  - 0.039 s: release c1
  - 0.039 s: start c6
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue
processes: 6
job:
  - acquire
  - hold
  - release
script:
  - say: 5 clients request the lock, one at a time. Each gets a number that marks its position in the queue.
  - start: c1
  - until: event 20
  - start: c2
  - until: event 41
  - start: c3
  - until: event 62
  - start: c4
  - until: event 83
  - start: c5
  - until: event 104
  - give up: c3
  - until: event 108
  - release: c1
  - start: c6
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1","c2"]
