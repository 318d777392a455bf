"""An uncommitted row, which is rolled back when the connection closes."""

service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my):
    my.token, begun = unique(), False
    while True:
        begun = begun or attempt(sql, "BEGIN")
        got = begun and attempt(sql, "INSERT INTO locks VALUES (?, ?)", my.lock, my.token, wait = False)
        if got:
            return "its open transaction inserted the row"
        begun = begun and got != LOST   # losing the connection aborts the transaction
        pause(200)

def release(my):
    if attempt(sql, "ROLLBACK") == LOST:
        fail("the connection was lost before the release was confirmed")
