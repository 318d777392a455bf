service = "database"
table = "locks (name TEXT PRIMARY KEY)"

def acquire(my):
    sql("INSERT INTO locks VALUES (%s) ON CONFLICT DO NOTHING", my.lock)
    sql("BEGIN")
    sql("SAVEPOINT attempt")
    while catch("55P03", sql, "SELECT 1 FROM locks WHERE name = %s FOR UPDATE NOWAIT", my.lock) == "lock_not_available":
        sql("ROLLBACK TO attempt")
        pause(200)

def release(my):
    sql("COMMIT")
