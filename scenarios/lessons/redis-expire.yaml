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
  - delay: {node: c1, by: 1s}
  - say: "{{fixed ? 'c1 creates the key and its TTL with one command, SET NX PX. Its connection is slow.' : 'c1 needs two commands: SET NX creates the key, and then PEXPIRE gives it a TTL. Its connection is slow.'}}"
  - start: c1
  - wait: 1500ms
  - predict:
      ask: c1 is about to crash, before the reply arrives. When will c2 get the lock?
      choices:
        never: never
        expiry: when the lease expires
      answer: "= waiting == ['c2'] ? 'never' : 'expiry'"
      because: A key expires only if it has a TTL.
    when: "'c1' in waiting"
  - crash: c1
  - start: c2
  - if: = fixed
    do: [until: c2 holds]
    else: [until: ended]
  - conclude: "{{fixed ? 'One atomic command set both the key and its TTL.' : 'c1 never sent PEXPIRE. One atomic command, SET NX PX, would have set the key and its TTL together.'}}"
    when: "c1.crashed and (fixed ? c2.holds : waiting == ['c2'])"
    end: true
  - if: = fixed
    do: [until: ended]
expect:
  - "waiting == (fixed ? [] : ['c2'])"
  - "acquired == (fixed ? ['c2'] : [])"
card:
  term: Atomic command
  means: A command that takes effect completely or not at all. A client crash can separate two commands, but it cannot leave one half done.
  saw: "clients that got the lock: {{len(acquired)}}, still waiting: {{len(waiting)}}"
  next: {fixed: true}
