title: Constant value
chapter: Mine
goal: Try my lock.
lock: constant-value.star
processes:
  slow: [acquire, hold: 3s, release]
  b: [acquire, hold: 1800ms, release]
  c: [acquire, hold: 1s, release]
script:
  - repeat: 3
    do: [start: next, wait: 100ms]
  - until: ended
