title: A timeout
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
processes:
  c1:
  c2: [try: [acquire: {within: 5s}, release], wait]
  c3:
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - start: c3
  - until: c3 waits
  - until: c2 idle
  - wait: 1s
  - release: c1
  - until: c3 holds
