"""Concurrent setup inserts several lock rows, so no update changes exactly one."""

service = "database"
table = "knex_migrations_lock (idx INTEGER PRIMARY KEY, is_locked INTEGER)"

def start(my):
    data = sql("select * from knex_migrations_lock")
    if not len(data):
        sql("insert into knex_migrations_lock (is_locked) values (0)")

def get_lock():
    sql("begin")
    row_count = sql("update knex_migrations_lock set is_locked = 1 where is_locked = 0")
    sql("commit" if row_count == 1 else "rollback")
    return row_count == 1

def acquire(my):
    while not get_lock():
        pause(1000)

def release(my):
    # PostgreSQL would wait for an open transaction; SQLite needs a retry.
    while not sql("update knex_migrations_lock set is_locked = 0"):
        pause(10)
