"""Polls an advisory lock and counts the attempts."""

service = "database"

def acquire(my):
    my.attempts = 1
    while not sql("SELECT pg_try_advisory_lock(7)")[0][0]:
        pause(100 * my.attempts)
        my.attempts += 1
    return "%d attempts" % my.attempts

def release(my):
    sql("SELECT pg_advisory_unlock(7)")
