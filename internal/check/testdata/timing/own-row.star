service = "database"
table = "locks (owner TEXT PRIMARY KEY)"

def acquire(my):
    sql("BEGIN")
    while not sql("INSERT INTO locks VALUES (?)", my.name):
        pause(100)
def release(my):
    sql("ROLLBACK")
