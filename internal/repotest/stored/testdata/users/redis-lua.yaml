title: Cut off
chapter: Mine
goal: Outlive a lease.
world:
  lease: 1500ms
lock: redis-lua.star
processes: 3
job: {hold: 2s}
script:
  - start: all
  - wait: 50ms
  - cut: c2
  - wait: 12s
