title: A full copy erases a key
chapter: Mine
goal: See what happens.
lock: redis
world: {servers: 3, lag: 2s, down_after: 1s, lease: 10s}
processes: 3
job: {hold: 6s, writes: true}
script:
  - start: c1
  - until: c1 holds
  - start: all
  - wait: 500ms
  - cut: leader
  - wait: 8s
  - heal: leader
  - until: ended
