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
  - https://redisson.pro/docs/data-and-services/locks-and-synchronizers/
text: |
  r1 is the master, r2 is its replica, and three sentinels monitor both. Client A sets the key, and
  r1 replies **before** r2 receives the write. Then r1 crashes.

  - After {{down_after}} without a response, the sentinels agree that r1 is down and promote r2.
  - r2 does not have A's key, so **B acquires the lock**.
  - A is not notified and still thinks it holds the lock.

  With `lag=0s`, the key reaches r2 in time. With `wait=true`, A uses `WAIT` to confirm that a
  replica has the key. `WAIT` narrows the window but **does not make failover safe**: with several
  replicas, the sentinels can still promote one that lacks the key. In ZooKeeper, a new leader
  always has every acknowledged write.

  Current versions of Redisson wait for replicas by default, except in single-server mode.
  Lockstep's `redis` and `redisson` recipes do not; in this respect they model Redisson 3.12.4 and
  earlier.

  Unlike a ZooKeeper watch, deleting this lock's key notifies no client, so waiters must retry.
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
  - say: r1 is the master, and its replica r2 lags by {{lag}}. If r1 crashes, three monitors called sentinels will promote r2.
  - wait: 100ms
  - start: A
  - until: A holds
  - wait: 10ms
  - say: "A holds the lock. {{wait ? 'It used WAIT to confirm that r2 has the key.' : 'Acknowledging a write before the replicas have it is called asynchronous replication.'}}"
    when: holders == ['A']
  - predict:
      ask: r1 is about to crash, and B will request the lock from r2. How many clients will then think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: r2 has only the writes that r1 sent before it crashed.
    when: holders == ['A']
  - crash: leader
  - start: B
  - wait: = down_after + duration("10s")
  - conclude: r1 restarts and acts as a master until a sentinel reconfigures it.
  - restart: leader
  - wait: 15s
  - release: A
  - until: B holds
  - release: B
expect:
  - "max_holders == (lag > duration('10ms') and not wait ? 2 : 1)"
  - acquired == ["A", "B"]
card:
  term: Asynchronous replication
  means: The master acknowledges a write before its replicas receive it. If the master crashes in between, an acknowledged write can be lost.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms) + '' ms'' : ''''}}'
  next: {wait: true}
