service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    sql("INSERT INTO locks (name) VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    sql("SELECT * FROM locks WHERE name = ? FOR UPDATE", my.lock)
def release(my):
    sql("COMMIT")
