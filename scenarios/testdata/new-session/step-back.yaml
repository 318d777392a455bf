# A holder that steps back notices the expiry, and does not delete the next holder's znode.
world: {new_session: true, tick: 500ms, timeout: 4s}
lock: herd
processes: 2
job: {step_back: 1m}
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - cut: c1
  - until: c2 holds
  - heal: c1
  - until: c1 failed
  - until: c1 connected
  - release: c2
expect:
  - c1.phase == "failed"
  - c2.phase == "done"
