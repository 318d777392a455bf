title: A late write
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
processes: 2
job: {writes: true}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - until: settled
  - delay: {node: c1, from: account, by: 20s}
  - release: c1
  - wait: 1s
  - expire: c1
  - until: c2 holds
  - release: c2
  - until: ended
