title: broken
lock: queue
promises: [requests: 1, znode: /lock/leader, sharing: [c2, c3]]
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
