service = "database"
table = "locks (name TEXT, owner TEXT)"

def acquire(my):
    while True:
        sql("BEGIN")
        sql("LOCK TABLE locks IN EXCLUSIVE MODE")
        inserted = sql("INSERT INTO locks SELECT :name, :owner WHERE NOT EXISTS (SELECT 1 FROM locks WHERE name = :name)", my.lock, my.name)
        sql("COMMIT")
        if inserted:
            return
        pause(200)

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
