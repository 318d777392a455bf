title: Setting the TTL atomically
chapter: Locks in Redis
goal: See how a crash between two commands leaves a lock that never expires.
tags: [redis, lease, crash]
questions:
  - Why does my Redis lock never expire?
  - Is SETNX followed by EXPIRE safe?
source:
  - https://github.com/redis/redis-py/issues/818
  - https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  c1 sets a Redis lock's key with one command and its time to live (TTL) with another. If c1 crashes
  between the two, the key **never expires**, and the other clients poll forever.

  With `fixed=true`, a single `SET` command does both. A crash then blocks the other clients only
  for the rest of the lease.
params:
  fixed: {default: false, about: set the key and its TTL in one command}
processes: 2
lock: "= fixed ? 'redis' : 'redis-naive'"
script:
  - say: c1 has a slow connection, with a latency of one second each way.
  - delay: {node: c1, by: 1s}
  - start: c1
  - wait: 1500ms
  - say: The server has set the key, but c1 will crash before the reply arrives.
    when: "'c1' in waiting"
    finally: c1.crashed_ms >= 0 and c1.acquired_ms < 0
  - predict:
      ask: c2 requests the lock after the crash. When will it get it?
      choices:
        never: never
        expiry: when the lease expires
      answer: "= waiting == ['c2'] ? 'never' : 'expiry'"
      because: A key expires only if it has a TTL.
    when: "'c1' in waiting"
  - crash: c1
  - say: "{{fixed ? 'One atomic command set both the key and its TTL.' : 'The key has no TTL. A single atomic command could have set both together.'}}"
    finally: "fixed ? c2.acquired_ms >= 0 : waiting == ['c2']"
  - start: c2
  - until: ended
expect:
  - "waiting == (fixed ? [] : ['c2'])"
  - "acquired == (fixed ? ['c2'] : [])"
card:
  term: Atomic command
  means: A command that takes effect completely or not at all. A client crash can separate two commands, but it cannot leave one half done.
  saw: "clients that got the lock: {{len(acquired)}}, still waiting: {{len(waiting)}}"
  next: {fixed: true}
