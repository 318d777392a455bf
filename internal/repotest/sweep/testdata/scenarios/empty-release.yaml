title: A release that deletes nothing
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  def acquire(my):
      while not create("mine", EPHEMERAL):
          pause(500)

  def release(my):
      pass
processes: 2
job: [acquire, hold: 1s, release]
script: [start: all, until: ended]
