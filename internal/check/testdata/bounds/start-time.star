"""A semaphore whose rows store their start time. A row is stale after a minute."""
service = "database"
table = "permits (slot INT PRIMARY KEY, worker TEXT, since TIMESTAMP)"
places = 2

def share(my):
    return 1

def acquire(my):
    while True:
        for slot in (1, 2):
            if sql("INSERT INTO permits VALUES (?, ?, now()) ON CONFLICT DO UPDATE SET worker = excluded.worker, since = excluded.since WHERE since < now() - interval '60 seconds'", slot, my.name):
                return
        pause(1000)

def release(my):
    sql("DELETE FROM permits WHERE worker = ?", my.name)
