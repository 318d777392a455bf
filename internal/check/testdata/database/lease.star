service = "database"
table = "CREATE TABLE leases (name text PRIMARY KEY, holder text, expires_at timestamptz NOT NULL DEFAULT '-infinity');"

def acquire(my):
    sql("insert into leases (name) values ($1) on conflict do nothing", my.lock)
    while True:
        sql("begin")
        free = sql("select expires_at < now() from leases where name = $1 for update", my.lock)[0][0]
        if free == True:
            sql("update leases set holder = $2, expires_at = now() + interval '30 seconds' where name = $1", my.lock, my.name)
        sql("commit")
        if free:
            return
        pause(1000)

def release(my):
    sql("update leases set expires_at = '-infinity' where name = $1 and holder = $2", my.lock, my.name)
