# When zk3 resumes, it finds c1's request to reconnect. Meanwhile c1 has closed its session under the new leader.
title: A deposed leader accepts a closed session
processes:
  c1: [acquire, hold, release]
world: {servers: 3, timeout: 6s}
lock: queue
script:
  - start: c1
  - until: settled
  - pause: zk3
  - release: c1
  - wait: 15s
  - resume: zk3
  - wait: 1s
