title: Downgrading a write lock
chapter: Advanced locks
goal: See how a writer can become a reader without letting another writer in.
tags: [read/write lock, downgrade, faulty recipe]
questions:
  - Can I turn a write lock into a read lock?
  - Why did a writer get in while I held the read lock?
source: https://issues.apache.org/jira/browse/CURATOR-621
text: |
  w1 has finished writing and wants to read the result before another client changes it. It acquires
  the read lock, then releases the write lock. This is a **downgrade**.

  w2 joined the queue between w1's write znode and its read znode. If w1 deletes the write znode, w2
  moves to the front and starts writing while w1 is still reading.

  With `fixed=true`, w1 keeps its write znode until it has finished reading.
params:
  fixed: {default: false, about: keep the write znode while reading}
processes:
  w1: [acquire: write, hold, acquire: read, release: write, hold, release: read]
  w2: [acquire: write, hold, release: write]
lock: "= fixed ? 'readwrite' : 'readwrite-hasty'"
script:
  - start: w1
  - until: w1 holds
  - start: w2
  - until: w2 waits
  - say: w1 is writing, and w2 is waiting to write. w1 will now downgrade by acquiring the read lock and then releasing the write lock.
    when: holders == ['w1'] and w2.waits
    finally: "count(acquired, # == 'w1') == 2"
  - predict:
      ask: "{{fixed ? 'This recipe keeps write-0 as long as w1 holds either lock. How long will w2 wait?' : 'This recipe deletes write-0 when w1 releases the write lock. How long will w2 wait?'}}"
      choices:
        write: until w1 stops writing
        read: until w1 stops reading
      answer: "= w2.acquired_ms < 0 ? 'not yet' : w1.released_ms < 0 or violations > 0 ? 'write' : 'read'"
      because: w1's read znode joins the queue behind w2, so only write-0 keeps w2 out.
    when: holders == ['w1'] and w2.waits
    finally: "violations == (fixed ? 0 : 1)"
  - go on: w1
  - until: settled
  - if: = fixed
    do:
      - say: w1 is now reading, but it has kept its write znode, so w2 is still waiting.
        when: acquired == ['w1', 'w1'] and w2.waits
      - release: w1
      - until: w2 holds
      - conclude: "The downgrade worked: w2 got the lock only after w1 finished reading."
        when: w2.holds and violations == 0
        end: true
    else:
      - wait: 1s
      - conclude: The downgrade let w2 acquire the lock. It can now change the data that w1 is reading.
        when: w1.holds and w2.holds
        end: true
      - release: w1
      - until: settled
  - release: w2
expect:
  - "violations == (fixed ? 0 : 1)"
  - acquired == ["w1", "w1", "w2"]
card:
  term: Downgrade
  means: Exchanging a write lock for a read lock with no other writer in between. The client must keep its position in the queue until it finishes reading.
  saw: "{{violations == 0 ? 'no other client held the write lock' : 'w2 held the write lock for ' + string(overlap_ms * duration('1ms'))}} while w1 was reading"
  next: {fixed: true}
mend:
  ask: Fix the lock so that no other client can write while a former writer is reading. Ordinary readers must still share the lock.
  hints:
    - Which of w1's znodes is w2 watching?
    - It is watching the write znode. The read znode is behind w2 in the queue.
    - Keep the write znode until w1 has finished reading.
  solution: readwrite
  properties:
    - downgrade
    - downgrade:
        job: [acquire: write, acquire: read, release: write, hold, release: read, acquire: write, hold, release: write, wait]
        processes: {kim: null, al: null}
    - downgrade:
        processes:
          kim: [acquire: write, hold, acquire: read, release: write, hold, release: read, wait]
          al: [acquire: read, hold, release: read, wait]
          zoe: [acquire: write, hold, release: write, wait]
    - sharing:
        job: [acquire: read, hold, release: read, wait]
        processes: {r1: null, r2: null, w: [acquire: write, hold, release: write, wait]}
        together: [r1, r2]
