title: unfair.star
chapter: Counterexample
goal: See how the lock fails.
source:
  - "https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks"
world:
  servers: 1
  tick: 2s
  timeout: 6s
  latency: 1ms
  jitter: 0s
lock: unfair.star
scripts:
  unfair.star: |
    def acquire(my):
        while not create("owner", EPHEMERAL):
            departure = watch("owner")
            if departure:
                wait(departure)
    
    def release(my):
        delete("owner")
processes: 3
job:
  - acquire
  - hold
  - release
script:
  - say: In this run, a client gets the lock ahead of one that was already waiting (FIFO order).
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
  - take:
      at: c2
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
  - release: c3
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
  - take:
      at: c3
      from: zk
  - take:
      at: zk
      from: c2
  - take:
      at: c2
      from: zk
  - stop: The counterexample ends here.
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1","c3","c2"]
card:
  term: Counterexample
  means: In this run, a client gets the lock ahead of one that was already waiting (FIFO order).
