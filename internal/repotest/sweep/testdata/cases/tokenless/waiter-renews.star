service = "redis"
def acquire(my):
    while True:
        got = setnx(my.lock, my.name)
        pexpire(my.lock, 3000)
        if got:
            return
        pause(1000)
def release(my):
    if get(my.lock) == my.name:
        delete(my.lock)
