title: Retrying after connection loss
chapter: Common recipe bugs
goal: See how a failed acquire can leave a znode that blocks the retry.
tags: [connection loss, orphaned znode, go-zookeeper, deadlock]
questions:
  - How should I handle ConnectionLoss while acquiring a lock?
  - Why does a retry leave a duplicate sequential node?
source: https://github.com/samuel/go-zookeeper/issues/229
text: |
  c1 creates its znode in a lock's queue, then loses its connection during `getChildren`. The
  acquire fails with `ConnectionLoss`, but the session survives, and so does the znode.

  c1 retries. It creates a second znode and waits for the predecessor, which is its own znode from
  the first attempt. The lock in go-zookeeper 1.0.4 has this bug.

  With `fixed=true`, a client whose acquire fails **deletes its znode** as soon as it reconnects.
params:
  fixed: {default: false, about: delete the znode when an acquire fails}
processes:
  c1:
    - try: [acquire]
      else: [acquire]
    - hold
    - release
lock: "= fixed ? 'reentrant' : 'go-zookeeper'"
script:
  - delay: {node: c1, by: 400ms}
  - start: c1
  - until: c1 connected
  - wait: 400ms
  - drop request: c1
  - delay: {node: c1, by: 0s}
  - say: "c1 requests the lock over an unreliable network. If this attempt fails, it will try once more.{{fixed ? '' : ' Each attempt puts a new ID, such as c1#1, in the name of its znode.'}}"
    when: requests.create == 1 and c1.acquired_ms < 0
  - until: c1 disconnected
  - predict:
      ask: c1's first attempt has failed. What happens when it reconnects and retries?
      choices:
        acquires: it gets the lock
        blocked: it waits forever
      answer: "= c1.holds ? 'acquires' : requests.create > 1 ? 'blocked' : 'nothing yet'"
      because: The znode from the first attempt lasts as long as the session, unless c1 deletes it.
    when: c1.acquired_ms < 0 and requests.create == 1
  - if: = fixed
    do:
      - until: c1 holds
      - conclude: c1 cleaned up before retrying. Otherwise, an orphaned znode would have been ahead of it in the queue.
        when: c1.holds and requests.delete > 0
        end: true
      - release: c1
    else:
      - until: c1 waits
      - conclude: c1 is waiting for an orphaned znode left by its first attempt. Its own heartbeats keep that znode alive.
        when: c1.waits and requests.create == 2
        end: true
expect:
  - "acquired == (fixed ? ['c1'] : [])"
  - "len(waiting) == (fixed ? 0 : 1)"
card:
  term: Orphaned znode
  means: A znode that its creator has abandoned without deleting it. A failed acquire must clean up any znode it created.
  saw: "znodes created: {{requests.create}}, deleted: {{requests.delete}}; c1 {{c1.waits ? 'waits forever' : 'got the lock'}}"
  when: c1.waits or c1.acquired_ms >= 0
  next: {fixed: true}
mend:
  ask: Fix the lock so that the retry succeeds no matter when the first attempt loses its connection. Other clients may be using the lock.
  breaks: {drop request: 1}
  hints:
    - Which znode is ahead of c1's second znode in the queue?
    - It is c1's first znode. That attempt failed, but the session is still alive.
    - Delete it in `give_up(my)`, which runs after a failed acquire. `find(my.mark)` returns its name, if it exists, even if `create` got no reply.
  solution: go-zookeeper-fixed.star
  properties:
    - recovery
    - recovery: {breaks: {drop reply: 1}}
    - recovery:                         # no release, because the task concerns only faults in acquire
        job: [{try: [acquire], else: [acquire]}, hold]
        processes: [kim, al]
        breaks: {drop reply: 1}
    - reuse
