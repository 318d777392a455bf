lock: nest.star
processes:
  c1: [acquire: left, try: [acquire: right, acquire: {mode: mid, within: 1s}], hold]
  c2: [acquire: right, hold]
  c3: [acquire: mid, hold]
script:
  - start: c3
  - take: {at: zk, from: c3}
  - until: settled
  - start: c1
  - wait: 2s
  - start: c2
  - wait: 1s
