# Every server closes its connections when it loses the others, but no session can expire without a quorum.
title: Servers lose each other for one session timeout
processes: 2
world: {servers: 3, timeout: 10s}
lock: queue
script:
  - repeat: 2
    do:
      - start: next
      - until: settled
  - wait: 1s
  - cut: {node: zk1, from: zk2}
  - cut: {node: zk1, from: zk3}
  - cut: {node: zk2, from: zk3}
  - wait: 13s
  - heal: {node: zk1, from: zk2}
  - heal: {node: zk1, from: zk3}
  - heal: {node: zk2, from: zk3}
  - wait: 5s
  - release: c1
  - wait: 3s
