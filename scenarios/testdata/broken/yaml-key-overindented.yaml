lock: queue
  processes: 2
script:
  - start: c1
