service = "redis"

def acquire(my):
    while not set(my.lock, unique(), nx = True, px = 3000):
        pause(500)
    pause(1500)

def release(my):
    delete(my.lock)
