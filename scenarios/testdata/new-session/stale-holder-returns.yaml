# There is one overlap. c1 never stops holding, although it passes through the state "expired".
lock: queue
processes: 2
world: {new_session: true}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - expire: c1
  - wait: 5s
  - release: c1
  - until: settled
  - release: c2
expect:
  - violations == 1
