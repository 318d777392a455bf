service = "redis"
def acquire(my):
    while not set(my.lock, my.name, nx = True, px = 10000):
        pause(100)
    set("last-owner", my.name, px = 1000)
def release(my):
    delete(my.lock)
    if not get("last-owner"):
        fail("no metadata")
