title: Lease renewal
chapter: Locks in Redis
goal: See how a watchdog keeps a lease alive, and how a pause defeats it.
tags: [redis, redisson, lease, pause, two holders]
questions:
  - What if the Redis lock expires while my job is still running?
  - How does Redisson's watchdog renew a lock?
source:
  - https://github.com/redisson/redisson/issues/5698
  - https://redisson.pro/docs/data-and-services/locks-and-synchronizers/
  - https://github.com/redisson/redisson/blob/66863978b4a92093b97c1f8c96f182a77e81d50e/redisson/src/main/java/org/redisson/RedissonLock.java
text: |
  A short lease can expire while the holder is working, and a long one delays recovery after a
  crash. The Redisson library uses a **watchdog**: a background task that renews the lease every
  third of its duration. It runs only if you lock **without** a `leaseTime`. If you pass one, the
  lock expires after that time.

  The watchdog runs in the holder's process. If garbage collection, system sleep or overload
  **pauses** c1 for the rest of the lease, the key expires and c2 acquires the lock. c1 then
  resumes, unaware of the expiry. Just before a renewal, a pause of a little over two thirds of the
  lease is enough.

  c1's release fails because it no longer owns the key, but by then it has already worked without
  the lock. Only the protected resource can reject that work, as the lesson `gc-pause` shows.
params:
  lease: {default: 30s, min: 1s, max: 5m, about: how long the lock lasts without renewal}
  pause: {default: 40s, min: 0s, max: 10m, about: how long c1 pauses}
processes: 2
world:
  lease: = lease
lock: redisson
script:
  - say: c1 will acquire the lock, and c2 will wait for a release message.
    finally: len(acquired) > 0 and acquired[0] == 'c1'
  - repeat: 2
    do:
      - start: next
      - until: settled
  - wait: "= lease * 2 + duration('100ms')"
  - say: c1 has held the lock for two lease times, because a background task, called a watchdog, keeps renewing it.
    when: holders == ['c1'] and c1.expired_ms < 0
  - if: "= pause > duration('0s')"
    do:
      - say: c1 is about to pause, which also stops its watchdog.
        when: c1.holds
      - predict:
          ask: c1 will resume after {{pause}}. How many clients will then think they hold the lock?
          choices: ["1", "2"]
          answer: = max_holders
          because: The watchdog renewed the lease for {{lease}} just before the pause, and cannot renew it again until c1 resumes.
        when: holders == ['c1'] and c1.expired_ms < 0
      - pause: c1
      - wait: = pause
      - resume: c1
      - wait: 100ms
  - release: c1
  - until: c2 holds
  - release: c2
expect:
  - "max_holders == (pause >= lease ? 2 : 1)"
  - acquired == ["c1", "c2"]
  - "c1.phase == (pause >= lease ? 'failed' : 'done')"
card:
  term: Watchdog
  means: A background task that periodically renews the holder's lease. If the whole process pauses, the watchdog pauses too.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {pause: 10s}
