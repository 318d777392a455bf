"""Flyway's lock on PostgreSQL: poll for a session-level advisory lock."""

# Sources, in https://github.com/flyway/flyway: PostgreSQLAdvisoryLockTemplate.java at 092a647 and RetryStrategy.java at 0ff6c22.

service = "database"

KEY = 0x466C79776179 + 1
RETRIES = 50

def acquire(my):
    for _ in range(RETRIES + 1):
        if sql("SELECT pg_try_advisory_lock(%d)" % KEY) == [(True,)]:
            return
        pause(1000)
    fail("no retries are left")

def unlock():
    return sql("SELECT pg_advisory_unlock(%d)" % KEY)[0][0]

def release(my):
    if not unlock():
        fail("the lock was not held")

def give_up(my):
    attempt(unlock)
