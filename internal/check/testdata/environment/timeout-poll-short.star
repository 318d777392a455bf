service = "redis"

def acquire(my):
    taken = not set(my.lock, my.name, nx = True, px = my.lease)     # bug: never tried again
    for _ in range(4):
        if not taken:
            return
        pause(5000)
    fail("timed out")

def release(my):
    delete(my.lock)
