script:
  - say: Three clients compete to insert the same row, which represents the lock.
  - start: c1
  - until: c1 holds
  - start: [c2, c3]
  - until: settled
  - wait: 1s
  - say: After c1's release, the first client to retry gets the lock.
    when: holders == ['c1'] and len(waiting) == 2
    finally: c1.released_ms >= 0 and len(acquired) > 1
  - release: c1
  - until: somebody holds
  - wait: 1s
  - predict:
      ask: The new holder is about to crash. When will the remaining client get the lock?
      choices:
        now: immediately
        expiry: when the row expires
        never: never
      answer: "= len(acquired) == 3 ? 'expiry' : c2.crashed or c3.crashed ? 'never' : 'not yet'"
      because: "{{fixed ? 'Once the row expires, another client can take it over, whether or not its owner is alive.' : 'The row has no expiry time, so it stays until an operator deletes it.'}}"
    when: len(holders) == 1 and len(waiting) == 1
    finally: "len(acquired) == (fixed ? 3 : 2)"
  - crash: holder
  - if: = fixed
    do:
      - until: somebody holds
      - wait: 1s
      - release: holder
    else: [wait: 1s]
  - conclude: "{{fixed ? 'The orphaned row expired, so no manual cleanup was needed.' : 'The row is committed, but its owner has crashed. This orphaned row blocks every other client.'}}"
    when: "len(acquired) == (fixed ? 3 : 2) and (c2.crashed or c3.crashed)"
  - until: ended
