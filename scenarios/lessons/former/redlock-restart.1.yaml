script:
  - cut: {node: c1, from: r4}
  - cut: {node: c1, from: r5}
  - start: c1
  - until: c1 holds
  - say: c1 holds the lock on r1, r2 and r3, a bare majority.
    when: holders == ['c1']
  - crash: r3
  - if: = not fixed
    do:
      - say: c1's lease is far from over.
      - restart: r3
    else:
      - say: r3 will stay down for longer than the lease.
  - predict:
      ask: c2 now requests the lock from all five masters. How many clients will think they hold it?
      choices: ["1", "2"]
      answer: = max_holders
      because: c2 needs three masters that do not have c1's key. r4 and r5 never had it, so the outcome depends on r3.
    when: holders == ['c1']
  - start: c2
  - wait: 5s
  - if: = not fixed
    do:
      - conclude: "{{disk == 'always' ? 'r3 still has the key, because it flushed it to disk before replying. This is a durable write.' : 'r3 lost the key because it was not on disk. A durable write would have survived the crash.'}}"
        when: "max_holders == (disk == 'always' ? 1 : 2)"
  - say: c1 has finished its work.
    when: c1.holds
  - release: c1
  - until: c2 holds
  - if: = fixed
    do:
      - wait: 5s
      - restart: r3
  - release: c2
