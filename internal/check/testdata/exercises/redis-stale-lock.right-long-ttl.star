# Right: the key of a crashed holder expires, although only after several leases.
service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = 6 * my.lease):
        pause(200)

def release(my):
    delete(my.lock)
