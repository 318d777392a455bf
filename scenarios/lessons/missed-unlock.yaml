title: Lost wakeups
chapter: Locks in Redis
goal: See how a client can miss a release and keep waiting for a free lock.
tags: [redis, redisson, publish and subscribe, missed wakeup]
questions:
  - Why does a Redis client keep waiting after the lock was released?
  - Can a subscriber miss the unlock message?
source:
  - https://github.com/redisson/redisson/issues/5070
  - https://github.com/redisson/redisson/blob/66863978b4a92093b97c1f8c96f182a77e81d50e/redisson/src/main/java/org/redisson/RedissonLock.java
text: |
  This lock's waiters subscribe to a channel on which the holder announces the release. Redis does
  not store these messages, so a client that has **not yet subscribed** misses them.

  c2 fails to acquire the lock and sends `SUBSCRIBE`. c1 releases the lock before that command
  reaches the server. Although the lock is free, c2 waits until c1's lease would have expired.

  With `fixed=true`, c2 **retries once** after subscribing, as Redisson does. In ZooKeeper,
  `exists` reads the state and sets a watch in one request.
params:
  fixed: {default: false, about: retry once after subscribing}
processes: 2
lock: "= fixed ? 'redisson' : 'redisson-late'"
world:
  lease: 30s
  patience: 5s
script:
  - start: c1
  - until: c1 holds
  - delay: {node: c2, by: 1s}
  - say: "c1 holds the lock, and will announce its release on the channel lock:free. {{fixed ? 'A refused client subscribes and retries once. Then it waits for that message, or until the lease would expire.' : 'A refused client subscribes. Then it waits for that message, or until the lease would expire.'}} c2 has a slow connection."
    when: holders == ['c1']
  - start: c2
  - wait: 2500ms
  - predict:
      ask: c1 releases the lock now, while c2's SUBSCRIBE is still in flight. When will c2 get the lock?
      choices:
        soon: within a few seconds
        expiry: when the lease would have expired
      answer: "= c2.acquired_ms - c1.released_ms < 10000 ? 'soon' : 'expiry'"
      because: "{{fixed ? 'c2 retries once after subscribing.' : 'No message came, so only its timer woke c2.'}}"
    when: holders == ['c1'] and 'c2' in waiting
    finally: c2.acquired_ms >= 0
  - release: c1
  - wait: 250ms
  - say: The SUBSCRIBE arrives too late for the release message. This is a lost wakeup.
    when: c1.released_ms >= 0 and watch_events == 0
  - if: = not fixed
    do:
      - wait: 25s
      - say: The lock has been free for 25 seconds. c2 still waits, with a timer set to the TTL that c1's key had left.
        when: len(holders) == 0 and c2.waits
  - until: c2 holds
  - conclude: A release can fall between a failed attempt and the subscription. A retry after subscribing closes that gap.
    when: c2.holds and watch_events == 0
    end: true
  - release: c2
expect:
  - acquired == ["c1", "c2"]
  - "(c2.acquired_ms - c1.released_ms < 10000) == fixed"
card:
  term: Lost wakeup
  means: A notification that is sent after a client checks the lock but before it subscribes. The client must check again after subscribing.
  result: "{{fixed ? 'c2 missed the release, but got the lock when it retried.' : 'c2 got the lock ' + string((c2.acquired_ms - c1.released_ms) * duration('1ms')) + ' after c1 had released it.'}}"
  saw: 'c2 waited for {{((c2.acquired_ms < 0 ? duration_ms : c2.acquired_ms) - c2.started_ms) * duration(''1ms'')}}'
  next: {fixed: true}
