title: Redlock and restarts
chapter: Redlock
goal: See how one master that restarts without its data breaks mutual exclusion.
tags: [redis, redlock, persistence, restart, two holders]
questions:
  - Does Redlock need persistence (AOF with fsync)?
  - Why should a crashed master delay its restart?
source: https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  Redlock needs a key on three of five Redis masters. c1 reaches only r1, r2 and r3. Then r3 crashes
  and restarts. Without persistence, it comes back empty, so c2 can form a second majority from r3,
  r4 and r5.

  With `fixed=true`, r3 stays down for **longer than the lease**, so any lock it granted has
  expired when it returns. `disk=always` also works, but every write must then wait for `fsync`.

  With `disk=everysec`, a **machine crash** or power failure can lose about the last second of
  writes. The simulator treats every crash as a machine crash.
params:
  fixed: {default: false, about: delay the restart for longer than the lease}
  disk: {default: never, oneof: [never, everysec, always], about: when the masters flush writes to disk}
processes: 2
world:
  disk: = disk
lock: redlock
job:
  give_up: 30s
script:
  - cut: {node: c1, from: r4}
  - cut: {node: c1, from: r5}
  - start: c1
  - until: c1 holds
  - say: c1 holds the lock on r1, r2 and r3, a bare majority.
    when: holders == ['c1']
  - crash: r3
  - if: = not fixed
    do:
      - wait: 1s
      - restart: r3
    else:
      - say: r3 will stay down for longer than the lease.
  - predict:
      ask: c2 now requests the lock from all five masters. How many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: c2 needs three masters that do not have c1's key. r4 and r5 never had it, so the outcome depends on r3.
    when: holders == ['c1']
  - start: c2
  - wait: 5s
  - if: = not fixed
    do:
      - conclude: "{{disk == 'always' ? 'r3 still has the key, because it flushed it to disk before replying. This is a durable write.' : 'r3 lost the key because it was not on disk. A durable write (disk=always) would have survived, but slows every write. The other fix, fixed=true, delays the restart until the lease is over.'}}"
        when: "max_holders == (disk == 'always' ? 1 : 2)"
        end: true
    else:
      - conclude: While r3 is down, it cannot vote twice. By the time it returns, c1's lease will be over. A delayed restart therefore needs no durable write.
        when: holders == ['c1'] and 'c2' in waiting
        end: true
  - release: c1
  - until: c2 holds
  - if: = fixed
    do:
      - wait: 5s
      - restart: r3
  - release: c2
expect:
  - "max_holders == (fixed or disk == 'always' ? 1 : 2)"
card:
  term: Durable write
  means: A write that is flushed to disk before the server replies, so that it survives a machine crash. Without it, a crashed master must stay down for longer than the lease.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
