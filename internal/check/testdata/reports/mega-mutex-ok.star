"""SET NX claims the key."""

service = "redis"

EXPIRES_IN = 60 * 1000

def attempt_to_lock(my):
    if get(my.lock) == None:
        set(my.lock, my.lock_id, nx = True, px = EXPIRES_IN)

def locked_by_me(my):
    return get(my.lock) == my.lock_id

def acquire(my):
    my.lock_id = "%s.mutex" % my.name
    while True:
        attempt_to_lock(my)
        if locked_by_me(my):
            break
        pause(100)

def release(my):
    if locked_by_me(my):
        delete(my.lock)
