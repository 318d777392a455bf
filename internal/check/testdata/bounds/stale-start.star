"""Compares with the current time, but stores the time at which it began to wait."""
service = "database"
table = "jobs (id TEXT PRIMARY KEY, worker TEXT, since INTEGER)"

def now():
    return sql("SELECT now()")[0][0]

def acquire(my):
    began = now()
    while not sql("INSERT INTO jobs VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET worker = excluded.worker, since = excluded.since WHERE since < ?", my.lock, my.name, began, now() - 11000):
        pause(500)

def release(my):
    sql("DELETE FROM jobs WHERE worker = ?", my.name)
