service = "database"

def acquire(my):
    sql("SET statement_timeout = 8000")
    sql("BEGIN")
    sql("SELECT pg_advisory_lock(1)")

def release(my):
    sql("ROLLBACK")
