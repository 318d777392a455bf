# Wrong: the key can still change between the second read and the delete.
load("redis-takeover.star", "claim", "expired", "release")

service = "redis"

def acquire(my):
    my.token = unique()
    while not setnx(my.lock, claim(my)):
        value = get(my.lock)
        if value and expired(value) and get(my.lock) == value:
            delete(my.lock)
        else:
            pause(200)
