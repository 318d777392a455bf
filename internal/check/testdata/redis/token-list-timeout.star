"""A timeout is mistaken for the permit."""

service = "redis"

def start(my):
    eval('if redis.call("setnx", "created", 1) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [])

def acquire(my):
    blpop(my.lock, 2)

def release(my):
    surely(eval, 'if redis.call("sadd", "released", ARGV[1]) == 1 then redis.call("rpush", KEYS[1], "permit") end', [my.lock], [unique()])
