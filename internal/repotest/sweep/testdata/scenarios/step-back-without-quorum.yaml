title: A holder steps back without a quorum
chapter: Mine
goal: See what happens.
lock: children
world: {servers: 3}
processes: 3
job: {hold: 5s, step_back: 1s}
script:
  - start: all
  - wait: 1s
  - crash: zk1
  - crash: zk2
  - wait: 15s
  - restart: zk1
  - until: ended
