# The delete is lost in the partition, and sent again in the new session.
world: {new_session: true, tick: 500ms, timeout: 4s}
lock: herd
processes: 2
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - cut: c1
  - release: c1
  - until: c2 holds
  - heal: c1
  - until: c1 done
  - release: c2
expect:
  - c1.phase == "done"
  - c2.phase == "failed"
