"""One row with no expiry time: the client that inserts it holds the lock."""

service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my):
    my.token = unique()
    while not attempt(sql, "INSERT INTO locks VALUES (?, ?) ON CONFLICT DO NOTHING", my.lock, my.token):
        pause(200)
    return "it inserted the row"

def release(my):
    if not surely(sql, "DELETE FROM locks WHERE name = ? AND owner = ?", my.lock, my.token):
        fail("lock is not held")
