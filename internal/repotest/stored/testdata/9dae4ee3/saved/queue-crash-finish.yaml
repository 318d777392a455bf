title: The queue lock (branch)
chapter: Waiting for a lock
goal: Avoid the herd effect by having each client watch only its predecessor.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
text: |-
  A branch of the lesson queue:
  
  - 0.038 s: crash c1
  - 8.003 s: finish
world:
  servers: 1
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
  - say: 5 clients request the lock, one at a time. Each creates a numbered znode that marks its position in the queue.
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
  - crash: c1
  - until: event 163
  - say: "Lockstep plays the run out: each healthy client finishes its job in turn."
    report: true
  - release: c2
  - until: event 185
  - release: c3
  - until: event 206
  - release: c4
  - until: event 227
  - release: c5
expect:
  - max_holders == 1
  - session.expired == 1
  - acquired == ["c1","c2","c3","c4","c5"]
