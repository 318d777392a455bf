title: A row lock with a timeout
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: |
  service = "database"
  table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

  def acquire(my):
      sql("INSERT INTO locks (name) VALUES (?) ON CONFLICT DO NOTHING", my.lock)
      sql("BEGIN")
      sql("SELECT * FROM locks WHERE name = ? FOR UPDATE", my.lock)

  def release(my):
      sql("COMMIT")

  def give_up(my):
      sql("ROLLBACK")
processes:
  a: [acquire, hold: 3s, release]
  b: [wait: 100ms, acquire: {within: 1s}, release]
  c: [wait: 200ms, acquire, hold, release]
  d: [wait: 300ms, acquire, hold: 1s, release]
script: [start: all, until: c holds, wait: 1s, crash: c, wait: 5s]
