title: Redis locks and leases (branch)
chapter: Locks in Redis
goal: See how a single Redis key with an expiry time works as a lock.
source:
  - https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |-
  A branch of the lesson redis-lock:
  
  - 0.409 s: pause c1
  - 10.104 s: finish
world:
  servers: 1
  latency: 1ms
  jitter: 0s
  lease: 10s
  patience: 3s
  disk: never
  lag: 0s
  drift: 0
  sentinels: 0
  down_after: 30s
lock: redis
processes: 3
job:
  - acquire
  - hold
  - release
script:
  - say: In Redis, a lock is a key. SET NX PX sets it only if it does not exist (NX), and makes it expire (PX).
  - start: c1
  - until: event 10
  - start: c2
  - until: event 18
  - start: c3
  - until: event 41
  - pause: c1
  - until: event 426
  - say: "Lockstep plays the run out: each healthy client finishes its job in turn."
    report: true
  - release: c2
  - until: event 442
  - release: c3
  - until: event 449
  - wait: 2.998s
  - say: Nothing more happens by itself, so Lockstep ends a fault.
    report: true
  - resume: c1
  - release: c1
expect:
  - max_holders == 2
  - session.expired == 1
  - acquired == ["c1","c2","c3"]
