"""Acquires in two steps. A waiter takes over if the same owner keeps the key throughout a blocking pop."""
service = "redis"
DELETE_IF = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end"

def acquire(my):
    while not setnx(my.lock, my.name):
        owner = get(my.lock)
        if owner:
            blpop("nothing", 20)
            eval(DELETE_IF, [my.lock], [owner])
    get("settings")

def release(my):
    eval(DELETE_IF, [my.lock], [my.name])
