# The expiry wakes c2, which later finds nobody ahead of a znode that it no longer has.
world: {new_session: true, tick: 500ms, timeout: 4s}
lock: |
  def acquire(my):
      my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
      while True:
          ahead = [n for n in sorted(children()) if n < my.place]
          if not ahead:
              return
          before = watch(ahead[-1])
          if before:
              wait(before)

  def release(my):
      delete(my.place)
processes: 3
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: c2 waits
  - start: c3
  - until: c3 waits
  - expire: c2
  - until: c2 expired
  - until: settled
  - release: c1
  - until: settled
expect:
  - violations == 1
  - c2.phase == "holding" and c3.phase == "holding"
