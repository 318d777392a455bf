title: Reentrant locks
chapter: Advanced locks
goal: See what happens when a client acquires a lock that it already holds.
tags: [reentrant lock, re-entrant, deadlock]
questions:
  - Is a ZooKeeper lock reentrant?
  - Why does my thread hang when it acquires the same lock twice?
source: https://github.com/Netflix/curator/issues/75
text: |
  In a large program, a function that holds a lock can easily call another function that acquires
  the same lock.

  The queue recipe does not handle this case. c1 creates a second znode and waits for its
  predecessor, which is c1's own first znode. c1 cannot release the lock while it is waiting, so it
  deadlocks.

  With `fixed=true`, the lock is **reentrant**. A nested acquire increments a local counter and
  sends no request. The lock becomes available when every acquire has been matched by a release.
params:
  fixed: {default: false, about: use a reentrant lock}
processes:
  c1: [acquire, hold, acquire, hold, release, hold, release]
  c2:
lock: "= fixed ? 'reentrant' : 'queue'"
script:
  - start: c1
  - until: c1 holds
  - say: "While holding the lock, c1 calls a function that acquires the same lock. {{fixed ? 'This recipe first checks whether the caller is the holder.' : 'This recipe treats every acquire as a new arrival.'}}"
    when: c1.holds
  - predict:
      ask: What happens on c1's second acquire?
      choices:
        acquires: it succeeds immediately
        blocked: c1 waits for itself
      answer: "= c1.waits ? 'blocked' : count(acquired, # == 'c1') > 1 ? 'acquires' : 'nothing yet'"
      because: A reentrant lock recognizes its holder. An ordinary lock puts c1 in the queue behind its own znode.
    when: c1.holds
  - go on: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: This is a reentrant lock, so c1 incremented a counter without contacting the server.
        when: acquired == ['c1', 'c1'] and requests.create == 1
      - start: c2
      - until: c2 waits
      - go on: c1
      - until: settled
      - say: c1 has acquired the lock twice and released it once, so c2 must keep waiting.
        when: c1.holds and c1.released_ms >= 0 and c2.waits
      - go on: c1
      - until: c2 holds
      - conclude: c2 got the lock only after c1 had released it once for each acquire.
        when: acquired == ['c1', 'c1', 'c2'] and violations == 0
        end: true
      - release: c2
    else:
      - conclude: c1 will wait forever for its own znode, and block every later client. A reentrant lock would have let it continue.
        when: c1.waits
        finally: c1.waits
        end: true
      - start: c2
      - until: c2 waits
      - go on: c1
      - go on: c1
      - release: c2
expect:
  - "acquired == (fixed ? ['c1', 'c1', 'c2'] : ['c1'])"
  - "len(waiting) == (fixed ? 0 : 2)"
card:
  term: Reentrant lock
  means: A lock that its holder can acquire again without blocking. The holder must release it once for each acquire.
  saw: "successful acquires by c1: {{count(acquired, # == 'c1')}} of 2"
  next: {fixed: true}
mend:
  ask: Make the lock reentrant, so that its holder can acquire it again any number of times and must release it once per acquire.
  hints:
    - How can a client tell that it holds the lock without asking the server?
    - It can keep a counter. A field such as `my.count` keeps its value between calls.
    - If the count is above 0, `acquire` only increments it. `release` decrements it and deletes the znode when it reaches 0.
  solution: reentrant
  properties:
    - reentry: {processes: [kim, al]}
    - exclusion: {processes: 3}
