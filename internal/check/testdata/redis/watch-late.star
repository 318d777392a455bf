"""The key is read before it is watched."""

service = "redis"

def acquire(my):
    my.token = unique()
    while True:
        pipe = pipeline()
        taken = exists(my.lock)
        pipe.watch(my.lock)
        if not taken:
            pipe.multi()
            pipe.psetex(my.lock, my.lease, my.token)
            if catch("WatchError", pipe.execute):
                return
        pipe.reset()
        pause(200)

def release(my):
    unlink(my.lock)
