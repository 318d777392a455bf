title: A close that never commits
chapter: Mine
goal: See what happens.
lock: reentrant
world: {servers: 3, jitter: 5ms}
processes:
  c1: [acquire, acquire, {hold: 2s}, release, {wait: 3s}]
  c2: [acquire, {hold: 2s}, release]
  c3: [acquire, {hold: 2s}, release]
script:
  - start: c1
  - until: c1 holds
  - start: all
  - wait: 1s
  - delay: {node: c2, by: 800ms}
  - pause: leader
  - wait: 12s
  - resume: leader
  - until: ended
