script:
  - start: A
  - until: A holds
  - crash: A
  - wait: 10500ms
  - say: A crashed and left a stale lock, whose expiry time has passed. B, on a slow network, and C want it.
    when: A.crashed and acquired == ['A']
  - delay: {node: B, by: 500ms}
  - start: B
  - wait: 1900ms
  - start: C
  - until: C holds
  - predict:
      ask: C has taken over the lock, and B is still trying. Which clients will think they hold it after B's next attempt?
      choices:
        b: only B
        c: only C
        both: B and C
      answer: "= B.holds ? 'both' : 'c'"
      because: Both clients found the same stale lock, and each one tries to take it over.
    when: holders == ['C'] and 'B' in waiting
  - wait: 3s
  - conclude: "{{fixed ? 'Only C took over the stale lock, and B is waiting for its turn.' : 'B and C both took over the stale lock, and both think they hold it.'}}"
    when: "fixed ? holders == ['C'] and 'B' in waiting : B.holds and C.holds"
  - release: C
  - until: B holds
  - release: B
