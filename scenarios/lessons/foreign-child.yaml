title: Unrelated child znodes
chapter: Common recipe bugs
goal: See why a lock must ignore znodes that are not part of its queue.
tags: [foreign znode, faulty recipe, deadlock]
questions:
  - Why can no client get the lock after I added a node under the lock path?
  - Can I store other data under a lock's parent node?
source: https://github.com/go-zookeeper/zk/issues/44
text: |
  An operator has added a znode named `about` under the lock's parent to document what the lock is
  for.

  The `queue-by-name` recipe treats every child as a contender. `about` sorts first, so c1 waits for
  it to be deleted, which never happens.

  With `fixed=true`, the recipe considers only names that have its own prefix and end in a sequence
  number.
params:
  fixed: {default: false, about: ignore znodes that do not belong to the lock}
processes: 2
world:
  tree: {/lock/about: "The lock of the price list. Ask Anna."}
lock: "= fixed ? 'queue' : 'queue-by-name'"
script:
  - say: "{{fixed ? 'The lock is free. The foreign znode “about” is a note from an operator. This recipe considers only names that start with lock-.' : 'The lock is free. The foreign znode “about” is a note from an operator. This recipe sorts all the children by name, and the first gets the lock.'}}"
  - predict:
      ask: c1 is about to request the lock. When will it get it?
      choices:
        now: immediately
        never: never
      answer: "= c1.holds or c1.released_ms >= 0 ? 'now' : c1.waits ? 'never' : 'not yet'"
      because: "{{fixed ? 'The note is not part of the queue, so c1 is first.' : 'The lowest number does not help: “about” sorts first by name, so c1 mistakes the note for the holder.'}}"
    finally: "fixed ? c1.acquired_ms >= 0 : c1.waits"
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 ignored the foreign znode and acquired the lock.
        when: c1.holds
        end: true
      - start: c2
      - until: settled
      - release: c1
      - until: c2 holds
      - release: c2
    else:
      - conclude: No client will delete the note, so c1 waits forever for a free lock. So would c2.
        when: c1.waits
        finally: c1.waits
        end: true
expect:
  - "acquired == (fixed ? ['c1', 'c2'] : [])"
  - "len(waiting) == (fixed ? 0 : 1)"
card:
  term: Foreign znode
  means: A child znode that does not belong to the lock. A recipe should ignore names that do not match its own pattern.
  saw: "clients blocked by the note: {{len(waiting)}}"
  next: {fixed: true}
mend:
  ask: Fix the lock so that it admits one client at a time, whatever unrelated children its parent has. Leave those children unchanged.
  hints:
    - What does `children()` return?
    - It returns every child, because the server does not know which ones belong to the lock.
    - "`by_number(children(), \"\")` omits names that have no sequence number."
  solution: queue
  properties:
    - unrelated-znodes
    - unrelated-znodes:
        processes: [zoe, c10, al]
        tree: {/lock/README: "", /lock/config: "7", /lock/on-call: Anna, /lock/zone: west}
    - reuse: {tree: {}}
