title: An operator's write
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
params:
  znode: {default: /lock, about: the holder's znode}
processes:
  c1:
  c2:
  operator: [touch: = znode]
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - start: operator
  - until: operator done
  - wait: 1s
  - release: c1
  - until: c2 holds
