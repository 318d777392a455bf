service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends TIMESTAMP)"

def acquire(my):
    while True:
        sql("DELETE FROM locks WHERE ends < now()")
        my.ends = sql("SELECT now() + interval '11 seconds'")[0][0]
        if sql("INSERT INTO locks VALUES (?, ?, ?) ON CONFLICT DO NOTHING", my.lock, my.name, my.ends):
            return
        pause(2000)

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
