title: Advisory locks and transactions
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  service = "database"
  table = "jobs (name TEXT PRIMARY KEY, state TEXT)"

  def acquire(my):
      sql("SELECT pg_advisory_lock(1)")

  def release(my):
      sql("SELECT pg_advisory_unlock(1)")

  def work(my):
      sql("SELECT pg_advisory_lock(2)")
      sql("BEGIN")
      sql("INSERT INTO jobs VALUES ('x', 'new')")
      sql("COMMIT")
      sql("UPDATE jobs SET state = 'done' WHERE name = 'y'")
      sql("SELECT state FROM jobs")
      sql("BEGIN")
      catch("unique_violation", sql, "INSERT INTO jobs VALUES ('x', 'new')")
      sql("COMMIT")
      sql("BEGIN")
      sql("ROLLBACK")
      sql("SELECT pg_advisory_unlock(2)")
processes:
  a: [acquire, hold: 1s, release]
  b: [wait: 100ms, acquire, hold: 1s, release]
  c: [wait: 3s, run: work]
script: [start: all, until: ended]
