service = "database"
table = "locks (id INTEGER PRIMARY KEY AUTOINCREMENT, owner)"

def acquire(my):
    my.token = unique()
    sql("INSERT INTO locks (owner) VALUES (?)", my.token)
    while sql("SELECT owner FROM locks ORDER BY id LIMIT 1")[0][0] != my.token:
        pause(200)

def release(my):
    sql("DELETE FROM locks WHERE owner = ?", my.token)
