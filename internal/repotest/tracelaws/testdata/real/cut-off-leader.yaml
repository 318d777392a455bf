# Each server has a client. The old leader keeps serving its own until the others have elected a new one.
title: The leader is cut off from its followers
processes: 3
world: {servers: 3, timeout: 10s}
lock: queue
script:
  - repeat: 3
    do:
      - start: next
      - until: settled
  - wait: 1s
  - cut: leader
  - wait: 15s
  - heal: leader
  - wait: 3s
  - release: c1
  - wait: 3s
