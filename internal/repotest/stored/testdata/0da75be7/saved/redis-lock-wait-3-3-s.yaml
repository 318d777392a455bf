title: Redis locks and leases (branch)
chapter: Locks in Redis
goal: See how a single Redis key with an expiry time works as a lock.
source:
  - https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |-
  A branch of the lesson redis-lock:
  
  - 0.006 s: give up c2
  - 0.008 s: wait 3.3s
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
  - say: In Redis, a lock is a key. The first client to set it holds the lock, and the others retry five times a second.
  - start: c1
  - until: event 10
  - start: c2
  - until: event 18
  - start: c3
  - until: event 26
  - give up: c2
  - until: event 95
  - wait: 70ms
  - say: You have waited 3.3 s.
  - stop: null
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1"]
