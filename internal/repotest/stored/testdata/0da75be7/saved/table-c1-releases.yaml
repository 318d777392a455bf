title: A row as a lock (branch)
chapter: Locks in a database
goal: See how a database row works as a lock, and what happens when its holder crashes.
source:
  - https://github.com/lukas-krecan/ShedLock
text: |-
  A branch of the lesson table:
  
  - 1.004 s: give up c2
  - 1.004 s: release c1
world:
  latency: 1ms
  jitter: 0s
  lease: 10s
  patience: 3s
lock: table
processes: 3
job:
  - acquire
  - hold
  - release
script:
  - say: Three clients compete to insert the same row, which represents the lock.
  - start: c1
  - until: event 10
  - start:
      - c2
      - c3
  - until: event 58
  - wait: 192ms
  - say: After c1's release, the first client to retry gets the lock.
  - give up: c2
  - release: c1
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1","c3"]
