service = "redis"

def back_off(stats):
    stats["tries"] += 1
    pause(100 if stats["tries"] < 3 else 500)

def acquire(my):
    if my.stats == None:
        my.stats = dict(tries = 0)
    while not set(my.lock, "taken", nx = True, px = 30000):
        back_off(my.stats)

def release(my):
    delete(my.lock)
