"""golang-migrate's lock on PostgreSQL: wait for a session-level advisory lock."""

# Source: https://github.com/golang-migrate/migrate/blob/0165cfcf7b30cd34ff300c03d3853056c3cef42e/database/postgres/postgres.go

service = "database"

KEY = "1234567"    # the client derives it from the names of the database, schema and table

def acquire(my):
    if my.locked:
        fail("already locked")
    sql("SELECT pg_advisory_lock($1)", KEY)
    my.locked = True

def release(my):
    if not my.locked:
        fail("not locked")
    sql("SELECT pg_advisory_unlock($1)", KEY)
    my.locked = False
