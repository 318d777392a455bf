# zk3 proposes the expiry without a quorum, and commits it when it is elected again. zk1 applies it a moment later.
title: A new leader completes an expiry
processes: 1
world: {servers: 3, timeout: 2s, tick: 500ms}
lock: herd
script:
  - start: c1
  - until: settled
  - cut: zk3
  - cut: zk1
  - wait: 5s
  - heal: zk1
  - wait: 1s
