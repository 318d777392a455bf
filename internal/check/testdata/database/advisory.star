service = "database"

in_order = True

def acquire(my):
    sql("SELECT pg_advisory_lock(hashtext(?))", my.lock)

def release(my):
    sql("SELECT pg_advisory_unlock(hashtext(?))", my.lock)
