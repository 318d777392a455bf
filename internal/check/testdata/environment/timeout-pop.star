service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = my.lease):
        if not blpop("signal", 30):
            fail("timed out")

def release(my):
    delete(my.lock)     # bug: no signal
