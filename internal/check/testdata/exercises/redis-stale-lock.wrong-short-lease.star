# Feedback: mutual exclusion

service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = 1000):
        pause(100)

def release(my):
    delete(my.lock)
