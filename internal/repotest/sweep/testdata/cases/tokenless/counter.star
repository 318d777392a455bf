service = "redis"
def acquire(my):
    while incr(my.lock) != 1:
        pause(400)

def release(my):
    decr(my.lock)
