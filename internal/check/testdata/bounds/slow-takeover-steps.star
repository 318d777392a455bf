"""Acquires in two steps. A waiter takes over if the same owner keeps the key throughout a blocking pop."""
service = "redis"
DELETE_IF = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1], KEYS[2]) redis.call('lpush', KEYS[2], 1) end"

def acquire(my):
    while not setnx(my.lock, my.name):
        owner = get(my.lock)
        if owner:
            if not blpop("freed", 20):
                eval(DELETE_IF, [my.lock, "freed"], [owner])
    get("settings")

def release(my):
    eval(DELETE_IF, [my.lock, "freed"], [my.name])
