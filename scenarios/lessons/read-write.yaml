title: Read/write locks
chapter: Advanced locks
goal: See how readers share a lock while writers get exclusive access.
tags: [read/write lock, shared lock, rwlock, rw lock, RWMutex, ReadWriteLock]
questions:
  - How do I build a read/write lock with ZooKeeper?
  - Can several readers share a lock?
source: https://zookeeper.apache.org/doc/r3.9.3/recipes.html#Shared+Locks
text: |
  Readers do not interfere with each other, so they can **share** the lock. A writer needs exclusive
  access.

  Readers and writers join the same queue. A reader waits only for earlier *writers*, while a writer
  waits for every earlier client. A reader that arrives after a waiting writer must therefore wait,
  even if only readers hold the lock. Otherwise, a steady stream of readers could block the writer
  forever.
processes:
  ann: [acquire: read, hold, release: read]
  ben: [acquire: read, hold, release: read]
  wim: [acquire: write, hold, release: write]
  cat: [acquire: read, hold, release: read]
lock: readwrite
script:
  - start: ann
  - until: settled
  - start: ben
  - until: settled
  - say: The readers ann and ben have no writer ahead, so both hold this shared lock.
    when: ann.holds and ben.holds
  - start: wim
  - until: settled
  - say: wim is a writer, so it must wait for both readers to finish.
    when: ann.holds and ben.holds and wim.waits
  - predict:
      ask: Another reader, cat, is about to arrive. When will it get the lock?
      choices:
        now: immediately
        later: after wim
      answer: "= cat.waits ? 'later' : cat.holds and wim.waits ? 'now' : 'not yet'"
      because: wim is ahead of cat in the queue. If readers could overtake a writer, the writer might never get the lock.
    when: wim.waits
    finally: acquired == ['ann', 'ben', 'wim', 'cat']
  - start: cat
  - until: settled
  - conclude: Only readers hold the lock, yet cat waits. A reader ignores the readers ahead of it, but not an earlier writer.
    when: ann.holds and ben.holds and cat.waits
  - release: ann
  - until: settled
  - release: ben
  - until: wim holds
  - conclude: wim writes alone, and cat reads next. Readers share the lock only if no writer is queued between them.
    when: holders == ['wim'] and cat.waits
    end: true
  - release: wim
  - until: cat holds
  - release: cat
expect:
  - violations == 0
  - max_holders == 2
  - acquired == ["ann", "ben", "wim", "cat"]
card:
  term: Shared lock
  means: A lock that many readers can hold at the same time. A writer needs an exclusive lock.
  saw: "max concurrent holders: {{max_holders}}, exclusion violations: {{violations}}"
