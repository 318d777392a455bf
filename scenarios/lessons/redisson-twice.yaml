title: Reentrant locks in Redis
chapter: Locks in Redis
goal: See how the server counts nested acquires by the same client.
tags: [redis, redisson, reentrant lock]
questions:
  - How does Redisson make a lock reentrant?
  - Why is the Redis key still there after one unlock?
source: https://github.com/redisson/redisson/blob/66863978b4a92093b97c1f8c96f182a77e81d50e/redisson/src/main/java/org/redisson/RedissonLock.java
text: |
  This lock is a Redis *hash*, a key that contains named fields. The field name identifies the
  holder, and the value counts its acquires. A Lua script updates the count atomically on the
  **server**.

  c1 acquires the lock twice. Its first release lowers the count from 2 to 1, and c2 keeps waiting.
  The second release deletes the key and notifies the waiters.
processes:
  c1: [acquire, hold, acquire, hold, release, hold, release]
  c2:
lock: redisson
world:
  lease: 30s
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - say: c1 is about to acquire a lock that it already holds. The key stores a hold count.
    when: holders == ['c1']
    finally: "count(acquired, # == 'c1') == 2"
  - go on: c1
  - until: settled
  - predict:
      ask: c1 now releases the lock once. When will c2 get it?
      choices:
        now: immediately
        release: after another release
        expiry: when the lease expires
      answer: "= c2.acquired_ms < 0 ? 'not yet' : c2.acquired_ms - c1.released_ms < 1000 ? 'now' : c2.acquired_ms - c1.released_ms < 10000 ? 'release' : 'expiry'"
      because: The hold count was 2, and the lock becomes available only when it reaches 0.
    when: acquired == ['c1', 'c1'] and 'c2' in waiting
    finally: c2.acquired_ms - c1.released_ms >= 1000
  - go on: c1
  - wait: 2s
  - go on: c1
  - until: c2 holds
  - conclude: This is a new key, with c2's own hold count. c1 needed one release for each acquire to free the lock.
    when: acquired == ['c1', 'c1', 'c2'] and violations == 0
    end: true
  - release: c2
expect:
  - acquired == ["c1", "c1", "c2"]
  - max_holders == 1
card:
  term: Hold count
  means: The number of acquires that the holder has not yet matched with a release. Redisson stores it in the lock's key.
  result: c1 acquired the lock twice, and c2 got it after both releases.
  saw: "c1 acquired the lock {{count(acquired, # == 'c1')}} times before c2 got it"
  when: acquired == ['c1', 'c1', 'c2']
