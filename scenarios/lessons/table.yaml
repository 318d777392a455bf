title: A row as a lock
chapter: Locks in a database
goal: See how a database row works as a lock, and what happens when its holder crashes.
tags: [database, sql, table, unique row, lease, crash]
questions:
  - How do I use a database table as a lock?
  - Who deletes the lock row if its holder crashes?
source: https://github.com/lukas-krecan/ShedLock
text: |
  If a service already has a database, a **row** can serve as a lock. The lock's name is the primary
  key, so only one client can insert the row. Deleting the row releases the lock.

  This works until the holder crashes. **A committed row is permanent**, and the database does not
  know that this one should last only as long as its client.

  With `fixed=true`, the row has an expiry time. One atomic statement either inserts the row or
  takes over an expired one. As with any lease, the row can expire while its holder is still
  working: see `gc-pause` with `service=database`.
params:
  fixed: {default: false, about: give the row an expiry time}
processes: 3
world:
  lease: 10s
lock: "= fixed ? 'table-lease' : 'table'"
script:
  - say: Each client runs INSERT INTO locks for the same row. The lock's name is the primary key, so only one INSERT can succeed.
  - start: c1
  - until: c1 holds
  - start: [c2, c3]
  - until: settled
  - wait: 1s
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
      because: "{{fixed ? 'Once the row expires, another client can take it over, whether or not its owner is alive.' : 'The row stays until an operator deletes it.'}}"
    when: len(holders) == 1 and len(waiting) == 1
    finally: "len(acquired) == (fixed ? 3 : 2)"
  - crash: holder
  - if: = fixed
    do:
      - until: somebody holds
      - conclude: The orphaned row expired, so no manual cleanup was needed.
        when: len(acquired) == 3 and (c2.crashed or c3.crashed)
        end: true
      - wait: 1s
      - release: holder
    else:
      - wait: 1s
      - conclude: The database does not tie a committed row to its client. Every INSERT now conflicts with this orphaned row.
        when: len(acquired) == 2 and (c2.crashed or c3.crashed)
        end: true
  - until: ended
expect:
  - max_holders == 1
  - "len(acquired) == (fixed ? 3 : 2)"
card:
  term: Orphaned row
  means: A lock row whose owner has crashed. Unless it has an expiry time, it blocks other clients until it is deleted manually.
  saw: "{{fixed ? 'with' : 'without'}} an expiry time: {{len(acquired)}} of 3 clients got the lock"
  next: {fixed: true}
