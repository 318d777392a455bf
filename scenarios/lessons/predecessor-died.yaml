title: When a predecessor crashes
chapter: Common recipe bugs
goal: See why a waiter must check the queue again after every wakeup.
tags: [two holders, predecessor watch, faulty recipe]
questions:
  - What happens if a waiter in the middle of the queue crashes?
  - Why call getChildren again after the previous node is deleted?
source: https://github.com/Netflix/curator/issues/115
text: |
  Four clients are in a lock's queue when the second one, c2, crashes. Its session expires and its
  znode is deleted, which wakes c3.

  The `NodeDeleted` event means only that c3's predecessor has left the queue. The `queue-unchecked`
  recipe assumes that the lock is now free, so c3 proceeds while c1 still holds the lock. A write to
  the predecessor's znode would fire the watch too.

  With `fixed=true`, c3 calls `getChildren` again after each wakeup. It finds c1 still ahead of it
  and watches c1's znode instead.
params:
  fixed: {default: false, about: check the queue again after each wakeup}
processes: 4
lock: "= fixed ? 'queue' : 'queue-unchecked'"
script:
  - repeat: 4
    do:
      - start: next
      - until: settled
  - say: c1 holds the lock. c2, c3 and c4 each watch their predecessor.
    when: holders == ['c1'] and len(waiting) == 3
  - say: "{{fixed ? 'In this recipe, a client checks the queue again when its watch fires.' : 'In this recipe, a client assumes it holds the lock as soon as its watch fires.'}}"
    when: c2.waits
    finally: "max_holders == (fixed ? 1 : 2)"
  - crash: c2
  - predict:
      ask: When c2's session expires, c3 will wake up. How many clients will then think they hold the lock?
      choices: ["0", "1", "2"]
      answer: = max_holders
      because: "The notification about c2's znode says nothing about c1. {{fixed ? 'c3 calls getChildren and finds c1 still ahead of it.' : 'c3 proceeds without checking.'}}"
    when: holders == ['c1'] and c3.waits
    finally: "max_holders == (fixed ? 1 : 2)"
  - if: = fixed
    do:
      - wait: 10s
      - conclude: "That was a spurious wakeup: it was not yet c3's turn. c3 now waits for c1."
        when: holders == ['c1'] and c3.waits and watch_events > 0
        end: true
    else:
      - until: c3 holds
      - conclude: "That was a spurious wakeup: it was not yet c3's turn, because c1 still holds the lock."
        when: c1.holds and c3.holds
        end: true
      - wait: 2s
  - release: c1
  - until: settled
  - release: holder
  - until: settled
  - release: holder
expect:
  - "max_holders == (fixed ? 1 : 2)"
  - "violations == (fixed ? 0 : 1)"
  - len(acquired) == 3
card:
  term: Spurious wakeup
  means: A wakeup that comes before a client's turn. The client must check the queue again after every wakeup.
  saw: 'max concurrent holders: {{max_holders}}{{overlap_ms > 0 ? '', overlapping for '' + string(overlap_ms * duration(''1ms'')) : ''''}}'
  next: {fixed: true}
mend:
  ask: Fix the lock so that a client waits until it is first in the queue, even if other clients crash. Keep the order of arrival. Crashes can coincide.
  breaks: {crash: 1}
  hints:
    - What does a waiter know when `wait` returns?
    - It knows only that its predecessor's znode was changed or deleted. `children()` shows which clients are still in the queue.
    - Use a loop that calls `children()` again after each wakeup.
  starter: |
    def acquire(my):  # my holds this client's variables
        my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at > 0:
            departure = watch(queue[at - 1])
            if departure:  # false if it does not exist
                wait(departure)

    def release(my):
        delete(my.place)
  solution: queue-short.star
  combined: true
  properties:
    - recovery: {processes: [zoe, c10, al], breaks: {crash: 1}}
    - fifo: {breaks: {crash: 2}}
    - reuse
