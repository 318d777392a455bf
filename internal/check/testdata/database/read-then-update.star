service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my):
    sql("INSERT INTO locks (name) VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    while True:
        sql("BEGIN")
        if sql("SELECT owner FROM locks WHERE name = ?", my.lock) == [(None,)]:
            sql("UPDATE locks SET owner = ? WHERE name = ?", unique(), my.lock)
            sql("COMMIT")
            return
        sql("ROLLBACK")
        pause(200)

def release(my):
    sql("UPDATE locks SET owner = ? WHERE name = ?", None, my.lock)
