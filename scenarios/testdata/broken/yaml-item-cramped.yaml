lock: queue
processes: 2
script:
  - start: c1
  -wait: 1s
