"""A correct lock that polls in case it misses a message, and gives up after three waits."""

service = "redis"

def acquire(my):
    news = subscribe("released")
    for _ in range(3):
        if set(my.lock, my.name, nx = True, px = my.lease):
            return
        wait(news, timeout = 1000)
    fail("timed out")

def release(my):
    delete(my.lock)
    publish("released", "")
