service = "redis"
load("redis.star", "release", take = "acquire")

def keep_alive(my):
    pause(1000)
    if get(my.lock + ":owner") != my.name:      # bug: nothing sets this key
        fail("not the owner")

def acquire(my):
    take(my)
    background(keep_alive, my)
