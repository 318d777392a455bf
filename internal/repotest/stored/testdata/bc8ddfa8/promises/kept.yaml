title: kept
lock: queue
promises: [fifo, progress, no-herd, wakeup, recovery, unrelated-znodes: [/lock/config], permits of: queue]
processes: 3
job: [acquire, hold, release]
script:
  - start: c1
  - until: settled
  - start: c2
  - start: c3
  - until: settled
  - release: c1
  - until: settled
