title: After an expiry
chapter: Holder failures
goal: See how a late release can delete the next holder's znode.
tags: [new session, late release, two holders]
questions:
  - What does my client do after an expiry?
  - How should a client recover in a new session?
  - Why did a late release delete the next holder's znode?
source:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions
text: |
  An expiry ends a session, but not its client. Curator, kazoo and go-zookeeper open a
  **new session** automatically, and your code carries on in it.

  Here c1 loses the lock during a partition, and then releases it. Its delete arrives in the new
  session, when the znode of that name belongs to c2. ZooKeeper does not check who owns a znode
  before deleting it.

  With `fixed=true`, the clients use the lock `queue`, in which each znode has its own name.

  To recover from an expiry:

  - Stop the work that the lock protects. A new connection does not bring the lock back.
  - Never delete a name that another client may have reused.
  - Acquire the lock again from the start, with a new znode.
params:
  fixed: {default: false, about: give each znode its own name}
processes:
  c1:
    - try: [acquire, hold, release]
      else: [acquire, hold, release]
  c2:
  c3:
world:
  new_session: true
lock: "= fixed ? 'queue' : 'herd'"
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - say: "{{fixed ? 'In this lock, each znode has its own name. c1 is about to lose the lock, but its code will keep running.' : 'Every holder of this lock uses the same znode name. c1 is about to lose the lock, but its code will keep running.'}}"
    when: holders == ['c1'] and c2.waits
    finally: c1.expired_ms >= 0
  - cut: c1
  - until: c2 holds
  - say: No lock can prevent this overlap. It ends when c1 finishes its work.
    when: c1.holds and c2.holds and c1.expired_ms >= 0
  - wait: 500ms
  - release: c1
  - wait: 100ms
  - start: c3
  - until: c3 waits
  - predict:
      ask: c1's delete is still waiting for a connection. When the partition heals, c1's library will send it in a new session. Who will then think they hold the lock?
      choices: [only c2, only c3, c2 and c3]
      answer: "= violations > 1 ? 'c2 and c3' : 'only c2'"
      because: A delete goes by name. The server does not check who owns the znode.
    when: holders == ['c2'] and c3.waits and c1.phase == 'releasing'
    finally: "c1.told_expired_ms >= 0 and violations == (fixed ? 1 : 2)"
  - heal: c1
  - if: = fixed
    do:
      - until: c1 waits
      - conclude: c1's late release was harmless, because nobody reused its znode's name. A new session does not bring the lock back, so c1 recovers by joining the queue again.
        when: holders == ['c2'] and c3.waits and c1.waits and c1.told_expired_ms >= 0
      - repeat: 3
        do:
          - release: holder
          - until: settled
    else:
      - until: c3 holds
      - until: settled
      - conclude: c2's session never expired, so this overlap is a bug in the lock. c1's late release deleted a name that c2 had reused. Give each znode its own name.
        when: c2.holds and c3.holds and c2.expired_ms < 0 and c1.told_expired_ms >= 0
expect:
  - "violations == (fixed ? 1 : 2)"
  - "acquired == (fixed ? ['c1', 'c2', 'c3', 'c1'] : ['c1', 'c2', 'c3'])"
  - waiting == []
  - session.expired == 1
card:
  term: Late release
  means: A release that arrives after an expiry, in the client's new session. Make it harmless by giving each znode its own name. To recover, stop work and acquire the lock again.
  saw: "{{violations > 1 ? 'the late release let c3 acquire the lock while c2 still held it' : 'the late release deleted nothing, and c1 joined the queue again'}}"
  when: "c1.told_expired_ms >= 0 and violations == (fixed ? 1 : 2) and len(acquired) == (fixed ? 4 : 3)"
  result: "{{violations > 1 ? 'The expiry let c2 in, which no lock can prevent. The late release let c3 in, which is a bug.' : 'The expiry caused that overlap. The late release did no harm.'}}"
  show: conclusion
  next: {fixed: true}
