# An INSERT that waits for a lock outlives its connection, and commits after the clean-up has found nothing.
service = "database"
dialect = "postgresql"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my):
    my.token = unique()
    while True:
        got = attempt(sql, "INSERT INTO locks VALUES (?, ?) ON CONFLICT DO NOTHING", my.lock, my.token)
        if got:
            return
        if got == LOST:     # undo the attempt, in case it was executed
            retry(sql, "DELETE FROM locks WHERE name = ? AND owner = ?", my.lock, my.token)
        pause(200)

def free(my):
    sql("BEGIN")
    sql("DELETE FROM locks WHERE name = ? AND owner = ?", my.lock, my.token)
    sql("COMMIT")

def release(my):
    retry(free, my)
