title: A row as a lock (branch)
chapter: Locks in a database
goal: See how a database row works as a lock, and what happens when its holder crashes.
source:
  - https://github.com/lukas-krecan/ShedLock
text: |-
  A branch of the lesson table:
  
  - 0.002 s: pause db
  - 3.003 s: finish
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
  - say: Each client runs INSERT INTO locks for the same row. The lock's name is the primary key, so only one INSERT can succeed.
  - start: c1
  - until: event 10
  - pause: db
  - start: c2
  - wait: 1ms
  - start: c3
  - until: event 23
  - say: "Lockstep plays the run out: each healthy client finishes its job in turn."
    report: true
  - wait: 1ms
  - release: c1
  - until: event 53
  - say: Nothing more happens by itself, so Lockstep ends a fault.
    report: true
  - resume: db
  - until: event 24495
  - wait: 28ms
expect:
  - max_holders == 1
  - session.expired == 0
  - acquired == ["c1"]
