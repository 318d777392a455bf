title: Watching a deleted znode
chapter: Common recipe bugs
goal: See the race between listing the queue and setting a watch.
tags: [race condition, watches, missed wakeup, faulty recipe]
questions:
  - What if the previous node is deleted before I set the watch?
  - Why does my watch never fire, although the lock is free?
source:
  - https://github.com/Netflix/curator/issues/115
  - https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
text: |
  c2 queues for a lock over a slow connection. It calls `getChildren`, finds c1 ahead of it and
  calls `exists` to watch c1's znode.

  c1 releases the lock before that request arrives. `exists` reports that the znode is missing but
  still sets a watch, which will fire if the znode is **created**. Later clients get higher sequence
  numbers, so c2 waits forever for a lock that is free.

  The `queue-unseen` recipe has this bug. With `fixed=true`, c2 checks the result of `exists` and
  calls `getChildren` again if the znode is missing.
params:
  fixed: {default: false, about: check that the watched znode still exists}
processes:
  c1:
  c2: [wait, acquire, hold, release]
lock: "= fixed ? 'queue' : 'queue-unseen'"
script:
  - start: all
  - until: c1 holds
  - until: c2 connected
  - delay: {node: c2, by: 1s}
  - go on: c2
  - wait: 4s
  - say: "c2 has yet to watch c1's znode, and its requests take a second to arrive. It will set the watch with exists, {{fixed ? 'and wait only if the reply says that the znode is there.' : 'and then wait for a notification, whatever the reply says.'}}"
    when: holders == ['c1'] and 'c2' in waiting
  - predict:
      ask: c1 releases the lock right now. What happens to c2?
      choices:
        acquires: it gets the lock
        blocked: it waits forever
      answer: "= c2.holds ? 'acquires' : c2.waits ? 'blocked' : 'nothing yet'"
      because: The znode is deleted before the watch is set. c2 finds out only if it checks the result of exists.
    when: holders == ['c1'] and 'c2' in waiting
    finally: watch_events == 0
  - release: c1
  - until: c1 done
  - wait: 1s
  - delay: {node: c2, by: 0s}
  - if: = fixed
    do:
      - until: c2 holds
      - conclude: "c2 handled the race condition: it saw that the znode was missing and checked the queue again."
        when: c2.holds and watch_events == 0
      - release: c2
    else:
      - until: c2 waits
      - conclude: This is a race condition. The lock is free, but c2 is watching a znode that will never exist again.
        when: holders == [] and c2.waits
        finally: c2.waits
expect:
  - "acquired == (fixed ? ['c1', 'c2'] : ['c1'])"
  - "len(waiting) == (fixed ? 0 : 1)"
card:
  term: Race condition
  means: The outcome depends on which of two requests arrives first. The state can change between a read and the request that relies on it.
  saw: "clients that got the lock: {{len(acquired)}} of 2, blocked forever: {{len(waiting)}}"
  next: {fixed: true}
mend:
  ask: Fix the lock so that a client acquires it even if its predecessor releases the lock or crashes just before the watch is set.
  hints:
    - What does `watch` return if the znode does not exist?
    - It returns a false value. Waiting on that value blocks until the znode is created.
    - Wait only if the result is true. Otherwise, call `children()` again.
  starter: |
    def acquire(my):  # my holds this client's variables
        my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
        while True:
            queue = by_number(children(), "lock-")
            at = queue.index(my.place)
            if at == 0:
                return
            wait(watch(queue[at - 1]))

    def release(my):
        delete(my.place)
  solution: queue-short.star
  properties:
    - progress
    - recovery: {processes: [kim, al, zoe], breaks: {crash: 1}}
    - reuse
