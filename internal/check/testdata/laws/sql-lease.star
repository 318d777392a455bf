"""A row with an owner and an expiry time. Waiters poll."""

service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends TIMESTAMPTZ)"

RETRY = 500
TAKE = """
    INSERT INTO locks VALUES (?, ?, now() + ?)
    ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, ends = excluded.ends WHERE locks.ends <= now()
"""

def acquire(my):
    my.token = unique()
    while not sql(TAKE, my.lock, my.token, my.lease):
        pause(RETRY)

def release(my):
    sql("DELETE FROM locks WHERE name = ? AND owner = ?", my.lock, my.token)
