service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, until INT)"

def acquire(my):
    while not sql("INSERT INTO locks VALUES (?, ?, now()) ON CONFLICT DO UPDATE SET owner = excluded.owner, until = excluded.until WHERE until < now() - 60000", my.lock, my.name):
        pause(1000)
def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.name)
