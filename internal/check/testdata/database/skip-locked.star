service = "database"
table = "permits (id INT PRIMARY KEY, owner TEXT)"

places = 2

def share(my):
    return 1

def acquire(my):
    sql("INSERT INTO permits (id) VALUES (1), (2) ON CONFLICT DO NOTHING")
    while not sql("UPDATE permits SET owner = $1 WHERE id = (SELECT id FROM permits WHERE owner IS NULL LIMIT 1 FOR UPDATE SKIP LOCKED)", my.name):
        pause(200)

def release(my):
    sql("UPDATE permits SET owner = NULL WHERE owner = $1", my.name)
