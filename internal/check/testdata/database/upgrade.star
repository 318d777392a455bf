service = "database"
table = "locks (name TEXT PRIMARY KEY)"

def acquire(my):
    sql("INSERT INTO locks VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    sql("BEGIN")
    sql("SELECT * FROM locks FOR SHARE")
    sql("SELECT * FROM locks FOR UPDATE")

def release(my):
    sql("COMMIT")
