title: pubsub
chapter: Tests
goal: A partition and a pause hold a published message back.
lock: redisson
processes: [a, b]
world: {lease: 10m, patience: 1m}
script:
  - start: a
  - until: a holds
  - start: b
  - until: b waits
  - disconnect: b
  - until: settled
  - cut: b
  - release: a
  - until: settled
  - expect: b.waits and watch_events == 1
  - pause: b
  - heal: b
  - wait: 100ms
  - expect: b.waits
  - resume: b
  - until: b holds
  - release: b
  - until: b done
  - crash: a
  - crash: b
expect: [requests.SUBSCRIBE == 2, session.expired == 0]
