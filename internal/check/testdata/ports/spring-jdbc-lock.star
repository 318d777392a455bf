"""Spring Integration's JDBC lock repository: take over an expired row or insert one, using the client's clock."""

# Source: DefaultLockRepository.java at 01988f4 in https://github.com/spring-projects/spring-integration.
# The loop in acquire stands for the repository's caller.

service = "database"
table = "int_lock (lock_key CHAR(36), region VARCHAR(100), client_id CHAR(36), created_date TIMESTAMP, expired_after TIMESTAMP, PRIMARY KEY (lock_key, region))"

def start(my):
    my.id = unique()

def claim(my):
    now = wall_clock()
    if sql("UPDATE int_lock SET client_id = $2, expired_after = $3 WHERE region = 'DEFAULT' AND lock_key = $1 AND (client_id = $2 OR expired_after < $4)",
           my.lock, my.id, now + my.lease, now):
        return True
    now = wall_clock()
    return catch("unique_violation", sql, "INSERT INTO int_lock VALUES (?, 'DEFAULT', ?, ?, ?)", my.lock, my.id, now, now + my.lease)

def acquire(my):
    while True:
        sql("BEGIN ISOLATION LEVEL READ COMMITTED")
        claimed = claim(my)
        sql("COMMIT")
        if claimed:
            return
        pause(100)

def release(my):
    sql("BEGIN")
    sql("DELETE FROM int_lock WHERE region = 'DEFAULT' AND lock_key = ? AND client_id = ?", my.lock, my.id)
    sql("COMMIT")
