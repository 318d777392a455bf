title: Faults with several targets
lock: queue
processes: 5
script:
  - start: all
  - until: settled
  - delay: {node: [c4, c5], by: 50ms}
  - crash: [c1, c2]
  - until: c3 holds
  - cut: {node: [c4, c5]}
  - wait: 1s
expect:
  - acquired == [c1, c3]
