title: Redis failover
chapter: Locks in Redis
goal: See how a lock can be lost when a Redis master crashes.
tags: [redis, failover, replication, sentinel, two holders]
questions:
  - Is the lock lost when the Redis master goes down?
  - Is a Redis lock safe with Sentinel or replicas?
source:
  - https://github.com/redisson/redisson/issues/2669
  - https://redis.io/docs/latest/commands/wait/
text: |
  A Redis lock can be lost in a failover, because the master replies **before** its replica has the
  write.

  Here r1 is the master, r2 is its replica, and three sentinels monitor both. Client A sets the key,
  and then r1 crashes.

  - After {{down_after}} without a response, the sentinels agree that r1 is down and promote r2.
  - If A's key has not reached r2, **B acquires the lock**.
  - Either way, A is not notified and still thinks it holds the lock.

  With `lag=0s`, the key reaches r2 in time. With `wait=true`, A uses `WAIT` to confirm that a
  replica has the key, which narrows the window but **does not make failover safe**. In ZooKeeper, a
  new leader always has every acknowledged write.
params:
  lag: {default: 1s, min: 0s, max: 5s, about: replication lag from r1 to r2}
  wait: {default: false, about: wait for the replica to acknowledge the key}
  down_after: {default: 5s, min: 1s, max: 1m, about: how long the master must be unreachable before a failover}
processes: [A, B]
world:
  servers: 2
  lease: 2m
  patience: 1s
  lag: = lag
  down_after: = down_after
lock: "= wait ? 'redis-wait' : 'redis'"
script:
  - say: The lock is a key on the master, r1. Its replica, r2, lags by {{lag}}, and takes over if r1 crashes.
  - wait: 100ms
  - start: A
  - until: A holds
  - wait: 10ms
  - say: "{{wait ? 'WAIT narrows the risk, but with more replicas, one that lacks the key could still take over.' : 'The master does not wait for its replicas before it replies. This is called asynchronous replication.'}}"
    when: holders == ['A']
  - predict:
      ask: r1 is about to crash, and r2 will take over. B will request the lock. How many clients will then think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: r2 has only the writes that r1 sent before it crashed.
    when: holders == ['A']
  - crash: leader
  - start: B
  - wait: = down_after + duration("10s")
  - conclude: A lock survives a failover only if its key has reached the replica that is promoted.
    end: true
  - restart: leader
  - wait: 15s
  - release: A
  - until: B holds
  - release: B
expect:
  # r1 crashes 11 ms after the write: 1 ms for its reply, and then the script's wait.
  - "max_holders == (lag > duration('11ms') and not wait ? 2 : 1)"
  - acquired == ["A", "B"]
card:
  term: Asynchronous replication
  means: The master acknowledges a write before its replicas receive it. If the master crashes in between, an acknowledged write can be lost.
  saw: "{{overlap_ms > 0 ? 'two clients thought they held the lock, for ' + string(overlap_ms * duration('1ms')) : 'the lock never had more than one holder'}}"
  next: {wait: true}
