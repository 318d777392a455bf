title: A short TTL does not cover its hold
chapter: Reports
goal: The short jobs outlast their TTL.
lock: |
  service = "redis"
  def acquire(my):
      while not set(my.lock, my.name, nx = True, ex = 60 if my.mode == "batch" else 5):
          pause(500)
  def release(my):
      delete(my.lock)
processes:
  A: [{acquire: batch}, {hold: 20s}, {release: batch}]
  B: [acquire, {hold: 6s}, release]
  C: [acquire, {hold: 6s}, release]
script:
  - start: all
  - until: everybody done
