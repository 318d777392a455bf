# Right: only one GETSET returns the expired time, and the release needs no token.
service = "redis"

def acquire(my):
    while True:
        if setnx(my.lock, wall_clock() + my.lease + 1):
            return
        current = get(my.lock)
        if current and int(current) < wall_clock():
            old = getset(my.lock, wall_clock() + my.lease + 1)
            if not old or int(old) < wall_clock():
                return
        pause(200)

def release(my):
    delete(my.lock)
