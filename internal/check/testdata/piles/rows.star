# Each try inserts a row, and only a table of one row grants the lock.
service = "database"
table = "tickets (id SERIAL PRIMARY KEY, name TEXT)"

def acquire(my):
    while True:
        my.id = sql("INSERT INTO tickets (name) VALUES (?) RETURNING id", my.lock)[0][0]
        if sql("SELECT count(*) FROM tickets")[0][0] == 1:
            return
        pause(200)

def release(my):
    sql("DELETE FROM tickets WHERE id = ?", my.id)
