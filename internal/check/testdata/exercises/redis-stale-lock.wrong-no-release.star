# Feedback: release and reuse

service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = my.lease):
        pause(100)

def release(my):
    pass
