"""ShedLock's JDBC provider on PostgreSQL, using the database's clock."""

# Sources, in https://github.com/lukas-krecan/ShedLock: PostgresSqlServerTimeStatementsSource.java at 00a7b3f and
# StorageBasedLockProvider.java at 05cf00d. The loop in acquire stands for the scheduler's next attempts.

service = "database"
table = "shedlock (name VARCHAR(64) NOT NULL, lock_until TIMESTAMP NOT NULL, locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL, PRIMARY KEY (name))"

AT_MOST, AT_LEAST = "60000 milliseconds", "0 milliseconds"

NOW = "timezone('utc', CURRENT_TIMESTAMP)"
UNTIL = NOW + " + cast($3 as interval)"
TAKE = "SET lock_until = %s, locked_at = %s, locked_by = $2 WHERE shedlock.name = $1 AND shedlock.lock_until <= %s" % (UNTIL, NOW, NOW)

def try_lock(my):
    if not my.row_exists:
        taken = sql("INSERT INTO shedlock VALUES ($1, %s, %s, $2) ON CONFLICT (name) DO UPDATE %s" % (UNTIL, NOW, TAKE), my.lock, my.name, AT_MOST)
        my.row_exists = True
        if taken:
            return True
    return sql("UPDATE shedlock " + TAKE, my.lock, my.name, AT_MOST)

def acquire(my):
    while not try_lock(my):
        pause(1000)

def release(my):
    earliest = "locked_at + cast($3 as interval)"
    sql("UPDATE shedlock SET lock_until = CASE WHEN %s > %s THEN %s ELSE %s END WHERE name = $1 AND locked_by = $2" % (earliest, NOW, earliest, NOW),
        my.lock, my.name, AT_LEAST)
