"""A waiter that times out goes to the back of the queue."""

service = "redis"
in_order = True

def start(my):
    eval('if redis.call("setnx", "created", 1) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [])

def acquire(my):
    while not attempt(blpop, my.lock, 1):
        pass

def release(my):
    surely(eval, 'if redis.call("sadd", "released", ARGV[1]) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [unique()])
