# Right: it deletes the stale key only if it is still the one that it read.
load("redis-takeover.star", "UNLOCK", "claim", "expired", "release")

service = "redis"

def acquire(my):
    my.token = unique()
    while not setnx(my.lock, claim(my)):
        value = get(my.lock)
        if value and expired(value):
            eval(UNLOCK, [my.lock], [value.split(" ")[0]])
        else:
            pause(200)
