# PostgreSQL rejects TAKE every time, because the column "ends" is ambiguous.
service = "database"
dialect = "postgresql"
table = "locks (name TEXT PRIMARY KEY, owner TEXT, ends TIMESTAMPTZ)"
TAKE = """INSERT INTO locks VALUES (?, ?, now() + interval '30 seconds')
ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, ends = excluded.ends
WHERE ends <= now() OR owner = excluded.owner"""

def acquire(my):
    my.token = unique()
    while not attempt(sql, TAKE, my.lock, my.token):
        pause(200)

def release(my):
    retry(sql, "DELETE FROM locks WHERE name = ? AND owner = ?", my.lock, my.token)
