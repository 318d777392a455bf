"""Unlock checks locked_by."""

service = "database"
table = "shedlock (name VARCHAR(64) PRIMARY KEY, lock_until BIGINT, locked_at BIGINT, locked_by VARCHAR(255))"

LOCK_AT_MOST_FOR = 60000

def insert_record(my):
    return sql("INSERT INTO shedlock VALUES (?, now() + ?, now(), ?) ON CONFLICT DO NOTHING", my.lock, LOCK_AT_MOST_FOR, my.name) > 0

def update_record(my):
    return sql("UPDATE shedlock SET lock_until = now() + ?, locked_at = now(), locked_by = ? WHERE name = ? AND lock_until <= now()",
               LOCK_AT_MOST_FOR, my.name, my.lock) > 0

def do_lock(my):
    if not my.record_exists:
        my.record_exists = True
        if insert_record(my):
            return True
    return update_record(my)

def acquire(my):
    while not do_lock(my):
        pause(1000)

def release(my):
    sql("UPDATE shedlock SET lock_until = now() WHERE name = ? AND locked_by = ?", my.lock, my.name)
