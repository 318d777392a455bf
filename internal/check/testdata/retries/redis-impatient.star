"""Deletes the key after a few attempts."""

service = "redis"

def acquire(my):
    tries = 0
    while not set(my.lock, unique(), nx = True, px = 30000):
        tries += 1
        if tries == 3:
            delete(my.lock)
        pause(50 * tries)

def release(my):
    delete(my.lock)
