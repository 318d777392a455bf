"""A failed attempt leaves the key alone."""

service = "redis"

API_VERSION = "1"

def simple_mutex(key_name, expires):
    return set(key_name, API_VERSION, nx = True, px = expires * 1000)

def acquire(my):
    while not simple_mutex("SEMAPHORE:task:release_locks", 10):
        pause(1000)

def release(my):
    delete("SEMAPHORE:task:release_locks")
