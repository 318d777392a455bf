title: A waiter sleeps while the lock is free
chapter: Mine
goal: Try it.
lock: |
  def acquire(my):
      while not catch("NodeExists", create, "holder", EPHEMERAL):
          pause(5000)
  def release(my):
      delete("holder")
processes: 2
job: {hold: 1s}
script: [start: c1, until: c1 holds, start: c2, until: ended]
