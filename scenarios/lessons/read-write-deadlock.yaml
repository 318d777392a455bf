title: Read/write deadlock
chapter: Advanced locks
goal: See how a reader and a writer can end up waiting for each other.
tags: [read/write lock, deadlock, faulty recipe]
questions:
  - Why do a reader and a writer wait for each other?
  - Which node should a reader watch?
source: https://github.com/python-zk/kazoo/issues/649
text: |
  A writer holds the lock. A reader is next in the queue, followed by a second writer.

  When the first writer releases the lock, the reader should get it. However, this recipe makes a
  reader wait for **any** writer, even one that arrived later. That writer is waiting for the
  reader, so the two deadlock.

  With `fixed=true`, a client waits only for lower sequence numbers. The client with the lowest
  number never waits, so no cycle can form on this lock.
params:
  fixed: {default: false, about: wait only for clients that arrived earlier}
processes:
  w1: [acquire: write, hold, release: write]
  ann: [acquire: read, hold, release: read]
  w2: [acquire: write, hold, release: write]
lock: "= fixed ? 'readwrite' : 'readwrite-any'"
script:
  - repeat: 3
    do:
      - start: next
      - until: settled
  - say: "w1 holds the write lock. Next come the reader ann and the writer w2. In this recipe, a writer waits for {{fixed ? 'every earlier client. A reader waits only for earlier writers.' : 'every other client. A reader waits until the queue has no writer at all.'}}"
    when: holders == ['w1'] and ann.waits and w2.waits
  - predict:
      ask: When w1 releases the lock, which client gets it next?
      choices:
        ann: ann
        w2: w2
        none: neither
      answer: "= ann.holds or ann.released_ms >= 0 ? 'ann' : w1.phase == 'done' ? 'none' : 'w1'"
      because: "{{fixed ? 'ann is first in the queue, and ignores the later writer.' : 'ann is first in the queue, but it also waits for a writer that arrived later.'}}"
    when: holders == ['w1'] and ann.waits and w2.waits
  - release: w1
  - until: w1 done
  - until: settled
  - if: = fixed
    do:
      - conclude: ann holds the lock, and w2 waits. A circular wait on this lock is impossible, because clients wait only for lower sequence numbers.
        when: holders == ['ann'] and w2.waits
      - release: ann
      - until: w2 holds
      - release: w2
    else:
      - conclude: ann is waiting for w2, and w2 is waiting for ann. This is a circular wait, so neither will get the lock.
        when: holders == [] and ann.waits and w2.waits
        finally: len(waiting) == 2
expect:
  - "acquired == (fixed ? ['w1', 'ann', 'w2'] : ['w1'])"
  - "len(waiting) == (fixed ? 0 : 2)"
card:
  term: Circular wait
  means: Each client waits for the next one in a cycle, causing a deadlock. With one lock, it cannot occur if clients wait only for earlier arrivals.
  saw: "clients that got the lock: {{len(acquired)}} of 3, blocked forever: {{len(waiting)}}"
  next: {fixed: true}
mend:
  ask: Fix the deadlock. Readers must still share the lock, and writers must still get exclusive access.
  hints:
    - Which client is the reader waiting for, and which is waiting for the reader?
    - The reader is waiting for a writer that arrived later. It should ignore later arrivals.
    - "`queue[:queue.index(place)]` contains only the earlier znodes."
  solution: readwrite
  properties:
    - progress
    - sharing:
        job: [acquire: read, hold, release: read, wait]
        processes: {r1: null, r2: null, w: [acquire: write, hold, release: write, wait]}
        together: [r1, r2]
    - sharing:
        job: [acquire: read, hold, release: read]
        processes: [kim, al, zoe]
        together: [kim, al, zoe]
    - reuse:
        processes:
          kim: [acquire: read, hold, release: read, acquire: write, hold, release: write, wait]
          al: [acquire: write, hold, release: write, acquire: read, hold, release: read, wait]
    - reuse:
        processes:
          kim: [acquire: read, release: read, acquire: read, hold, release: read, wait]
          al: [acquire: write, release: write, acquire: write, hold, release: write, wait]
