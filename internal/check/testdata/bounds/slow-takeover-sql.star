"""A waiter takes over if it finds the same owner before and after half a minute."""
service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my):
    while not sql("INSERT INTO locks VALUES (?, ?) ON CONFLICT DO NOTHING", my.lock, my.name):
        for row in sql("SELECT owner FROM locks"):
            pause(30000)
            if sql("UPDATE locks SET owner = ? WHERE owner = ?", my.name, row[0]):
                return

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
