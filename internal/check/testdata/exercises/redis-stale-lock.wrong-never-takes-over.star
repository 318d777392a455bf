# Wrong: the key of a crashed holder blocks the others forever.
load("redis-takeover.star", "claim", "release")

service = "redis"

def acquire(my):
    my.token = unique()
    while not setnx(my.lock, claim(my)):
        pause(200)
