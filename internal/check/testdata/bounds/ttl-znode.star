"""A znode with a TTL of 30 s that nobody renews."""

def acquire(my):
    while not create("owner", PERSISTENT, ttl = 30000):
        pause(1000)

def release(my):
    delete("owner")
