service = "database"
table = "locks (id INT PRIMARY KEY, owner TEXT)"
def acquire(my):
    while True:
        sql("BEGIN")
        ok = not sql("SELECT * FROM locks") and sql("INSERT INTO locks VALUES (1, ?) ON CONFLICT DO NOTHING", my.name)
        if sql("COMMIT") and ok:
            return
        pause(100)
def release(my):
    while not sql("DELETE FROM locks"):
        pause(10)
