title: A lost request
chapter: Replays
goal: See a lock survive one fault.
lock: queue  # the answer takes its place
processes:
  c1: [acquire, hold, release, wait]  # closing the session would delete the znode anyway
  c2:
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - until: settled
  - drop request: c1
  - release: c1
  - until: c2 holds
