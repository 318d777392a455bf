title: herd
lock: herd
promises: [no-herd]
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
