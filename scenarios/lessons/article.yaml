title: "Exercise: find three bugs"
chapter: Common recipe bugs
goal: Find and fix three bugs in a short lock recipe.
tags: [faulty recipe, two holders, deadlock]
questions:
  - Is the lock code that I copied from a blog correct?
  - What are the common mistakes in a homemade lock?
source: https://zookeeper.apache.org/doc/r3.9.3/recipes.html#sc_recipes_Locks
text: |
  Many articles show a lock like this one. It is short and passes a quick test, but it contains
  **three** common bugs.

  This run exposes only the first bug. Read the code to find the other two.

  With `fixed=true`, the run uses the queue recipe, which has none of the three.
params:
  fixed: {default: false, about: use the queue recipe}
processes:
  c1:
  c2:
    give_up: 1m
  c3:
lock: "= fixed ? 'queue' : 'article'"
script:
  - start: c2
  - until: c2 holds
  - say: "{{fixed ? 'c2 holds the lock. This is the queue recipe, which has none of the three bugs.' : 'This recipe has three bugs, yet it works for c2. Each client creates a znode named after itself, and the first in sorted(children()) gets the lock.'}}"
    when: holders == ['c2']
  - predict:
      ask: c1 now requests the lock. What will it do?
      choices:
        waits: wait for c2
        acquires: acquire the lock too
      answer: "= c1.waits ? 'waits' : c1.holds ? 'acquires' : 'nothing yet'"
      because: "{{fixed ? 'The recipe sorts the queue by sequence number, and c2 arrived first.' : 'The recipe compares whole names, so c1-1 comes before c2-0.'}}"
    when: c2.holds
    finally: "max_holders == (fixed ? 1 : 2)"
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 waits for c2, which has the lower sequence number.
        when: c2.holds and c1.waits
        end: true
    else:
      - conclude: A test in which c1 arrives first would miss this latent bug. The other two need a timeout or a race. The exercise asks you to fix all three.
        when: c1.holds and c2.holds
        end: true
  - start: c3
  - until: c3 waits
  - release: c2
  - until: settled
  - release: c1
  - until: c3 holds
  - release: c3
expect:
  - "max_holders == (fixed ? 1 : 2)"
card:
  term: Latent bug
  means: A bug that ordinary tests miss because it depends on a rare order of events. In production, that order can still occur.
  saw: "max concurrent holders: {{max_holders}}"
  next: {fixed: true}
mend:
  ask: Fix all three bugs. The lock must work even if a client times out and tries again later, or crashes.
  hints:
    - Which part of a znode's name records the order of arrival? What if the watched znode has just been deleted? What happens to the znode of a client that gives up?
    - "`sorted` compares whole names, so c1-…2 comes before c2-…1. `watch` returns a false value for a deleted znode, and waiting on it blocks forever. Nothing cleans up after a timeout."
    - Sort with `by_number(children(), "")`, wait only if the watch is true, and define `give_up(my)` to delete the znode.
  breaks: {crash: 1}
  solution: queue
  properties:
    - recovery
    - exclusion: {processes: [zoe, c10, al]}
    - timeouts
    - reuse
