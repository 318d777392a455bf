title: Transaction-scoped locks
chapter: Locks in a database
goal: See when a database releases a lock automatically, and why the holder may not notice.
tags: [database, sql, transaction, advisory lock, select for update, connection, two holders, partition]
questions:
  - Can I use SELECT FOR UPDATE or an advisory lock as a distributed lock?
  - Is a database lock released when the connection closes?
source:
  - https://www.postgresql.org/docs/current/explicit-locking.html#ADVISORY-LOCKS
  - https://dev.mysql.com/doc/refman/en/locking-functions.html
text: |
  A database rolls back an open transaction when its connection closes. c1 uses this as a lock: it
  inserts a row and **leaves the transaction open** while it works.

  - If the **process** crashes, its operating system closes the connection, and the lock is
    released. If a statement is still running, PostgreSQL finishes it first by default.
  - If the **network** fails, the connection stays open. Other clients are blocked until the
    database gives up on it, which takes hours by default.
  - If the **database** restarts, the transaction is lost. c1 does not notice until its next
    statement, so **two clients think they hold the lock**.

  Select the fault with `breaks=process`, `breaks=network` or `breaks=database`.

  An uncommitted row is not an *advisory lock*. Session-level advisory locks, such as PostgreSQL's
  `pg_advisory_lock` and MySQL's `GET_LOCK`, need no row and survive a rollback. They are also
  released when the connection closes, so the same three faults affect them.

  A second insert of the same row normally waits until the first transaction ends. This recipe
  passes `wait = False` and polls instead. Transactions that write other rows are not blocked, but
  in PostgreSQL a long open transaction keeps `VACUUM` from removing dead rows.
params:
  breaks: {default: database, oneof: [process, network, database], about: what fails while c1 holds the lock}
processes: 2
lock: table-connection
job:
  hold: 5s
script:
  - say: To take this lock, a client runs BEGIN and inserts a row, but never runs COMMIT. Another client's plain INSERT of the same primary key would wait for that transaction. This recipe sets it to fail instead, and polls.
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
    end: true
  - until: ended
expect:
  - "max_holders == (breaks == 'database' ? 2 : 1)"
  - "len(acquired) == (breaks == 'network' ? 1 : 2)"
card:
  term: Transaction-scoped lock
  means: A lock held by an open transaction. The database releases it when the transaction ends or the connection closes, even if the client is still working.
  saw: "{{breaks}} failure: max concurrent holders {{max_holders}}, blocked clients {{len(waiting)}}"
  next: {breaks: network}
