title: The database crashes under an advisory lock
chapter: Mine
goal: Try it.
lock: |
  service = "database"
  def acquire(my):
      sql("SELECT pg_advisory_lock(1)")
  def release(my):
      sql("SELECT pg_advisory_unlock(1)")
processes: 2
job: {hold: 5s}
script: [start: c1, until: c1 holds, wait: 1s, crash: db, wait: 1s, restart: db, wait: 1s]
