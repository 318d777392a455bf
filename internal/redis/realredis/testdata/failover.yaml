title: failover
chapter: Tests
goal: A master that is cut off from its peers is replaced by a replica without the key.
lock: redis
processes: [a, b]
world: {servers: 2, sentinels: 1, lease: 10m, patience: 200ms, down_after: 3s}
script:
  - wait: 100ms
  - cut: {node: r1, from: r2}
  - start: a
  - until: a holds
  - cut: r1
  - cut: {node: b, from: r1}
  - start: b
  - until: b holds
  - release: [a, b]
expect: [max_holders == 2, a.phase == "done", b.phase == "done"]
