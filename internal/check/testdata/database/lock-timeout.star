service = "database"

def acquire(my):
    while True:
        sql("BEGIN")
        sql("SET LOCAL lock_timeout = '2s'")
        if catch("lock_not_available", sql, "SELECT pg_advisory_xact_lock(1)"):
            return
        sql("ROLLBACK")

def release(my):
    sql("COMMIT")
