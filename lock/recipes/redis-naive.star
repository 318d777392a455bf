"""One key, with a non-atomic acquire and an unchecked release."""

service = "redis"
faulty = True

def acquire(my):
    token = unique()
    while not attempt(set, my.lock, token, nx = True):
        pause(200)
    expire(my.lock, my.lease)           # bug 1: a crash before this line leaves a key with no TTL
    return "it set the key"

def release(my):
    delete(my.lock)                     # bug 2: the key may now belong to another client
