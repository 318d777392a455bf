# The second acquire gives up, so the job releases the first.
title: A failed block releases its resources
lock: multi
processes:
  c1: [try: [acquire: left, acquire: {mode: right, within: 1s}]]
  c2: [acquire: right, hold]
script:
  - start: c2
  - until: settled
  - start: c1
  - wait: 2s
