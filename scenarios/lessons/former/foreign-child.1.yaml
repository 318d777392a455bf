script:
  - say: "The lock is free, but its parent contains a foreign znode: an operator's note."
  - predict:
      ask: c1 is about to request the lock. When will it get it?
      choices:
        now: immediately
        never: never
      answer: "= c1.holds or c1.released_ms >= 0 ? 'now' : c1.waits ? 'never' : 'not yet'"
      because: c1 is the only contender, but it will wait if its recipe mistakes the note for another one.
    finally: "fixed ? c1.acquired_ms >= 0 : c1.waits"
  - start: c1
  - until: settled
  - if: = fixed
    do:
      - conclude: c1 ignored the foreign znode and acquired the lock.
        when: c1.holds
      - start: c2
      - until: settled
      - release: c1
      - until: c2 holds
      - release: c2
    else:
      - conclude: c1 is waiting for the foreign znode to be deleted, which will never happen.
        when: c1.waits
        finally: c1.waits
card:
  term: Foreign znode
  means: A child znode that does not belong to the lock. A recipe should ignore names that do not match its own pattern.
  saw: "clients that got the lock: {{len(acquired)}}, blocked by the note: {{len(waiting)}}"
  next: {fixed: true}
