# A background task outlives the session, and its request succeeds in the next one.
world: {new_session: true, tick: 500ms, timeout: 4s}
lock: |
  def acquire(my):
      if not create("owner", EPHEMERAL):
          fail("the lock is taken")
      my.restored = False
      background(restore, my)

  def restore(my):
      wait(watch("never-created"))
      my.restored = create("owner", EPHEMERAL)

  def release(my):
      if not my.restored:
          fail("the task did not run")
      delete("owner")
processes: 1
script:
  - start: c1
  - until: c1 holds
  - until: settled
  - expire: c1
  - until: c1 expired
  - until: settled
  - release: c1
expect:
  - c1.phase == "done"
