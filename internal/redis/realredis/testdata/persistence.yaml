title: persistence
chapter: Tests
goal: A Redlock master that writes to disk still has its key after a restart.
lock: redlock
processes: [a, b]
world: {lease: 10m, disk: always}
script:
  - cut: {node: a, from: r4}
  - cut: {node: a, from: r5}
  - start: a
  - until: a holds
  - crash: r3
  - restart: r3
  - start: b
  - until: b waits
  - release: a
  - until: b holds
  - release: b
expect: [max_holders == 1, b.phase == "done"]
