"""Quartz's StdRowLockSemaphore: lock a row with FOR UPDATE, and insert it if it is missing."""

# Source: https://github.com/quartz-scheduler/quartz/blob/538ee174be5aebc74be343e61f9442c3ec1989b1/quartz-core/src/main/java/org/quartz/impl/jdbcjobstore/StdRowLockSemaphore.java
# The caller of the semaphore begins and ends the transaction.

service = "database"
table = "qrtz_locks (sched_name VARCHAR(120) NOT NULL, lock_name VARCHAR(40) NOT NULL, PRIMARY KEY (sched_name, lock_name))"

ATTEMPTS = 3
ADD_ROW = "INSERT INTO qrtz_locks (sched_name, lock_name) VALUES ('scheduler', ?)"

def lock_row(my):
    return sql("SELECT * FROM qrtz_locks WHERE sched_name = 'scheduler' AND lock_name = ? FOR UPDATE", my.lock) or sql(ADD_ROW, my.lock) == 1

def acquire(my):
    sql("BEGIN")
    for n in range(1, ATTEMPTS + 1):
        result = catch(["unique_violation", "in_failed_sql_transaction", "deadlock_detected"], lock_row, my)
        if result:
            return
        if n < ATTEMPTS:
            pause(1000)
    fail("the row is missing and cannot be inserted" if result == False else result)

def release(my):
    sql("COMMIT")

def give_up(my):
    sql("ROLLBACK")
