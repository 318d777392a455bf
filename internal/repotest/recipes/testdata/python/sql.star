import psycopg
service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"

def acquire(my) -> None:
    while True:
        n: int = sql("INSERT INTO locks VALUES (%s, %s) "
                     "ON CONFLICT DO NOTHING", my.lock, my.name)
        if n == 1:
            break
        time.sleep(0.2)

def release(my) -> None:
    sql("DELETE FROM locks WHERE name = %s", my.lock)
