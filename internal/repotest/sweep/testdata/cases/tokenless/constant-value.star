service = "redis"
def acquire(my):
    while not set(my.lock, "1", nx=True, ex=2):
        pause(500)
def release(my):
    delete(my.lock)
