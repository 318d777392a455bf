# Right: WATCH aborts the takeover if another client has written the key.
load("redis-takeover.star", "claim", "expired", "release")

service = "redis"

def try_lock(self):
    pipe = pipeline()
    pipe.watch(self.lock)
    current = pipe.get(self.lock)
    if current != None and not expired(current):
        pipe.reset()
        return False
    pipe.multi()
    pipe.set(self.lock, claim(self))
    return bool(catch("WatchError", pipe.execute))

def acquire(self):
    self.token = unique()
    while not try_lock(self):
        pause(250)
    return True
