"""The GETSET takeover from the documentation of SETNX."""

service = "redis"

def acquire(my):
    while not setnx(my.lock, wall_clock() + my.lease):
        seen = get(my.lock)
        if seen and int(seen) < wall_clock() and getset(my.lock, wall_clock() + my.lease) == seen:
            return
        pause(200)

def release(my):
    delete(my.lock)
