service = "database"
table = "locks (name TEXT PRIMARY KEY)"

def acquire(my):
    limit = deadline(30000)
    got = sql("INSERT INTO locks VALUES (?) ON CONFLICT DO NOTHING", my.lock)       # bug: never tried again
    while not got:
        if limit.passed:
            fail("timed out")
        pause(250)

def release(my):
    sql("DELETE FROM locks WHERE name = ?", my.lock)
