# Only a client that is acquiring the lock can give up, so the step counts as a failed expectation.
lock: queue
processes: 2
script:
  - start: c1
  - until: c1 holds
  - give up: c1
