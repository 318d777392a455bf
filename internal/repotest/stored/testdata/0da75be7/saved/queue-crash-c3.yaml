title: The queue lock (branch)
chapter: Waiting for a lock
goal: Avoid the herd effect by having each client watch only its predecessor.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
text: |-
  A branch of the lesson queue:
  
  - 0.038 s: delete /lock/lock-0000000000
  - 0.044 s: crash c3
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: queue
processes: {c1: null, c2: null, c3: null, c4: null, c5: null, admin: [{delete: "/lock/lock-0000000000"}]}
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
  - start: admin
  - until: event 129
  - crash: c3
expect:
  - max_holders == 2
  - session.expired == 1
  - acquired == ["c1","c2"]
