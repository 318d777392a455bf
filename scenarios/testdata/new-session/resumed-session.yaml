# The session survives, so the unanswered request fails and is not sent again.
world: {new_session: true, tick: 500ms, timeout: 4s}
lock: herd
processes: 1
script:
  - start: c1
  - until: c1 holds
  - drop request: c1
  - release: c1
  - until: c1 failed
expect:
  - session.expired == 0
  - c1.view == "connected"
