"""A row that the holder keeps locked in an open transaction. Waiters block in the database."""

service = "database"
table = "locks (name TEXT PRIMARY KEY)"

def acquire(my):
    sql("INSERT INTO locks VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    sql("BEGIN")
    sql("SELECT name FROM locks WHERE name = ? FOR UPDATE", my.lock)

def release(my):
    sql("COMMIT")

def give_up(my):
    sql("ROLLBACK")
