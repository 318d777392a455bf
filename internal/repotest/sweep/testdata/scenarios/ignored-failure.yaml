title: A lock that ignores a failed create
chapter: Mine
goal: See what happens.
lock: |
  def acquire(my):
      create("busy", EPHEMERAL)
  def release(my):
      delete("busy")
processes: 3
job: [acquire, {hold: 1s}, release]
script: [{start: all}, {until: ended}]
