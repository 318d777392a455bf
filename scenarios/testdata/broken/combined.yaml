title: Two
chapter: Tests
goal: Two processes take turns.
text: Each takes the lock.
lock: queue
processes: 2
script:
  - start: all
  - until: settled
expect:
  - max_holders == 1
mend:
  ask: Fix the lock.
  hints: [Look.]
  combined:
    also: [crash, lightning]
    apart: drop reply
    without: [expire]
