script:
  - start: c1
  - until: c1 holds
  - say: While holding the lock, c1 calls a function that acquires the same lock.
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
      - release: c2
    else:
      - conclude: c1 will wait forever for its own znode. A reentrant lock would have let it continue.
        when: c1.waits
        finally: c1.waits
      - start: c2
      - until: c2 waits
      - say: Every client that arrives later is blocked too.
        when: c1.waits and c2.waits
      - go on: c1
      - go on: c1
      - release: c2
card:
  term: Reentrant lock
  means: A lock that its holder can acquire again without blocking. The holder must release it once for each acquire.
  saw: "successful acquires by c1: {{count(acquired, # == 'c1')}} of 2, clients blocked forever: {{len(waiting)}}"
  next: {fixed: true}
