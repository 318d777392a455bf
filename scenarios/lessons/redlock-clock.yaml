title: Redlock and clock jumps
chapter: Redlock
goal: See how a change to one server's clock breaks mutual exclusion.
tags: [redis, redlock, clock skew, two holders]
questions:
  - What happens to a lock when the system clock jumps?
  - Does Redlock depend on synchronized clocks?
source:
  - https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html
  - https://redis.io/docs/latest/develop/use/patterns/distributed-locks/
text: |
  Redlock needs a key on three of five Redis masters. c1 reaches only r1, r2 and r3. Then **r3's
  clock** is adjusted forward, and the key on r3 expires early. c2 can now form a second majority
  from r3, r4 and r5.

  No server has crashed. Redis expires keys by the wall clock, so the lock is only as reliable as
  the servers' clocks.

  With `fixed=true`, the run uses ZooKeeper. The leader's wall clock jumps by an hour with no
  effect, because ZooKeeper times sessions with a monotonic clock.
params:
  fixed: {default: false, about: use ZooKeeper instead of Redlock}
processes: 2
world:
  servers: "= fixed ? 3 : 5"
lock: "= fixed ? 'queue' : 'redlock'"
job:
  give_up: 5s
script:
  - if: = fixed
    do:
      - start: c1
      - until: c1 holds
      - say: This run uses ZooKeeper instead of Redis. c1 holds the lock, and the leader decides when its session expires.
        when: holders == ['c1']
    else:
      - cut: {node: c1, from: r4}
      - cut: {node: c1, from: r5}
      - start: c1
      - until: c1 holds
      - say: c1 holds the lock on r1, r2 and r3. Each master expires the key by its own clock.
        when: holders == ['c1']
  - predict:
      ask: The clock of one server that has c1's lock will jump forward, and then c2 will request the lock. How many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: "{{fixed ? 'The jump did not expire any session.' : 'r3 has now voted for both clients.'}}"
    when: holders == ['c1']
  - if: = fixed
    do:
      - jump clock: {node: leader, by: 1h}
    else:
      - jump clock: {node: r3, by: 1m}
      - wait: 500ms
  - start: c2
  - wait: 3s
  - conclude: "{{fixed ? 'c2 is still waiting. ZooKeeper times sessions with a monotonic clock, which cannot be set.' : 'c2 also got the lock, because r3 expired the key by its wall clock. A monotonic clock would not have jumped. No client can change that, so fixed=true replaces Redis with ZooKeeper.'}}"
    when: "fixed ? holders == ['c1'] and c2.waits : c1.holds and c2.holds"
    end: true
  - release: c1
  - wait: 1s
  - release: c2
expect:
  - "max_holders == (fixed ? 1 : 2)"
card:
  term: Monotonic clock
  means: A clock that measures elapsed time and cannot be set. A wall clock can jump, which may expire a lease early. Redis uses a wall clock, so fixed=true switches to ZooKeeper.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
