"""The lock is the only element of a list."""

service = "redis"
in_order = True

def start(my):
    eval('if redis.call("setnx", "created", 1) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [])

def acquire(my):
    while not attempt(blpop, my.lock, 0):
        pass

def release(my):
    surely(eval, 'if redis.call("sadd", "released", ARGV[1]) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [unique()])
