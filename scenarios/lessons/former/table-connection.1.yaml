script:
  - say: c1 takes the lock by inserting a row without committing it.
    finally: c1.acquired_ms >= 0
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - wait: 1s
  - predict:
      ask: "{{breaks == 'process' ? 'c1 is about to crash.' : breaks == 'network' ? 'A partition is about to separate c1 from the database.' : 'The database is about to crash and restart a second later.'}} When will c2 get the lock?"
      choices:
        soon: within a few seconds
        release: when c1 finishes its work
        hours: not for hours
      answer: "= c2.acquired_ms < 0 ? 'hours' : c2.acquired_ms < 4000 ? 'soon' : 'release'"
      because: "{{breaks == 'process' ? 'The operating system closes the connection, and the database rolls back the transaction.' : breaks == 'network' ? 'Nothing from c1 reaches the database, not even a disconnect, so the transaction stays open.' : 'Only committed data survives a database restart.'}}"
    when: holders == ['c1'] and 'c2' in waiting
    finally: "len(acquired) == (breaks == 'network' ? 1 : 2)"
  - if: = breaks == 'process'
    do: [crash: c1]
  - if: = breaks == 'network'
    do: [cut: c1]
  - if: = breaks == 'database'
    do: [crash: db, wait: 1s, restart: db]
  - wait: 2s
  - conclude: The uncommitted row is a transaction-scoped lock. It lasts exactly as long as the database keeps the transaction open.
    when: "len(acquired) == (breaks == 'network' ? 1 : 2)"
  - until: ended
card:
  term: Transaction-scoped lock
  means: A lock held by an open transaction. The database releases it when the transaction ends or the connection closes, even if the client is still working.
  saw: "{{breaks}} failure: max concurrent holders {{max_holders}}, blocked clients {{len(waiting)}}"
  try: {breaks: network}
