"""Check and set with WATCH."""

service = "redis"

def acquire(my):
    my.token = unique()
    while True:
        pipe = pipeline()
        pipe.watch(my.lock)
        if not pipe.exists(my.lock):
            pipe.multi()
            pipe.psetex(my.lock, my.lease, my.token)
            if catch("WatchError", pipe.execute):
                return
        pipe.reset()
        pause(200)

def release(my):
    unlink(my.lock)
