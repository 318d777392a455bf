service = "redis"

def acquire(my):
    my.log, tries = [], 0
    while not set(my.lock, "taken", nx = True, px = 30000):
        tries += 1
        my.log += [{"try": tries}]
        pause(200)

def release(my):
    delete(my.lock)
