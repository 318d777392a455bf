# One recipe for several databases. The variable predates the setting of the same name.
service = "database"
table = "app_locks (resource VARCHAR(64) PRIMARY KEY, token VARCHAR(64), ends BIGINT)"
dialect = "sqlite"

INSERTS = {
    "sqlite": "INSERT OR IGNORE INTO app_locks VALUES (?, ?, now() + ?)",
    "postgres": "INSERT INTO app_locks VALUES (?, ?, now() + ?) ON CONFLICT DO NOTHING",
}

def acquire(my):
    my.token = unique()
    for n in range(1, 1000):
        attempt(sql, "DELETE FROM app_locks WHERE ends < now()")
        if attempt(sql, INSERTS[dialect], my.lock, my.token, my.lease * 0.5):
            return
        pause(min(50 * n, 400))
    fail("gave up")

def release(my):
    surely(sql, "DELETE FROM app_locks WHERE token = ?", my.token)
