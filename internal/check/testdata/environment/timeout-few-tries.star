"""A correct lock that sleeps after its last attempt."""

service = "redis"

def acquire(my):
    for _ in range(3):
        if set(my.lock, my.name, nx = True, px = my.lease):
            return
        pause(4000)
        pause(1000)
    fail("timed out")

def release(my):
    delete(my.lock)
