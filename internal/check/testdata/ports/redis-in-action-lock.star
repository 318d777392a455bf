"""The lock with timeouts from Redis in Action, which releases with WATCH and MULTI."""

service = "redis"

def acquire(my):
    my.id = unique()
    patience = deadline(30000)
    while not patience.passed:
        if setnx(my.lock, my.id):
            execute_command("EXPIRE", my.lock, 10)
            return
        if ttl(my.lock) < 0:        # its holder crashed before EXPIRE
            execute_command("EXPIRE", my.lock, 10)
        pause(100)
    fail("timed out")

def release(my):
    pipe = pipeline()
    while pipe.watch(my.lock) and pipe.get(my.lock) == my.id:
        pipe.multi()
        if catch("WatchError", pipe.delete(my.lock).execute):
            return
    pipe.unwatch()
