"""An advisory lock of the session. Waiters poll."""

service = "database"

RETRY = 500

def acquire(my):
    while not sql("SELECT pg_try_advisory_lock(1)")[0][0]:
        pause(RETRY)

def release(my):
    sql("SELECT pg_advisory_unlock(1)")
