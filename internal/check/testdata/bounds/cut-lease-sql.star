"""A waiter asks the holder to hurry by moving its expiry forward."""
service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends TIMESTAMP)"

def acquire(my):
    while True:
        sql("DELETE FROM locks WHERE ends < now()")
        if sql("INSERT INTO locks VALUES (?, ?, now() + interval '30 seconds') ON CONFLICT DO NOTHING", my.lock, my.name):
            return
        sql("UPDATE locks SET ends = now() + interval '1 second' WHERE ends > now() + interval '1 second'")
        pause(2000)

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
