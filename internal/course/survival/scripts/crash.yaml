title: A crash
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
processes: 3
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - start: c3
  - until: c3 waits
  - crash: c1
  - until: c2 holds
  - release: c2
  - until: c3 holds
