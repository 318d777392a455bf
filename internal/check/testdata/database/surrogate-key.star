service = "database"
table = "locks (id SERIAL PRIMARY KEY, name TEXT UNIQUE NOT NULL)"

def acquire(my):
    while not catch("23505", sql, "INSERT INTO locks (name) VALUES (?)", my.lock):
        pause(200)

def release(my):
    sql("DELETE FROM locks WHERE name = ?", my.lock)
