title: A lost reply
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
processes:
  c1: [wait, {try: [acquire], else: [acquire]}, hold, release]  # a lock may fail, if it leaves nothing behind
  c2:
script:
  - start: c1
  - until: settled
  - drop reply: {node: c1, operation: create}
  - go on: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - release: c1
  - until: c2 holds
