service = "database"
table = "locks (owner TEXT PRIMARY KEY)"

def acquire(my):
    while True:
        sql("BEGIN")
        if sql("INSERT INTO locks VALUES (?)", my.name) and sql("SELECT count(*) FROM locks")[0][0] == 1:
            sql("COMMIT")
            return
        sql("ROLLBACK")
        pause(100)
        fail("timeout")
def release(my):
    while not sql("DELETE FROM locks WHERE owner = ?", my.name):
        pause(10)
