"""The key stores its own expiry time, and a waiter takes over with an atomic swap."""

service = "redis"

UNLOCK = """
    -- compare and delete
    local value = redis.call("get", KEYS[1])
    if value and value:match("%S+") == ARGV[1] then
        return redis.call("del", KEYS[1])
    end
    return 0
"""

SWAP = """
    -- compare and swap
    if redis.call("get", KEYS[1]) == ARGV[1] then
        return redis.call("set", KEYS[1], ARGV[2])
    end
"""

def claim(my):
    return "%s %d" % (my.token, wall_clock() + my.lease)

def expired(value):
    return int(value.split(" ")[1]) < wall_clock()

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.token = unique()
    while not setnx(my.lock, claim(my)):
        value = get(my.lock)
        if value and expired(value) and eval(SWAP, [my.lock], [value, claim(my)]):
            return "it replaced the stale value"
        pause(200)
    return "it set the key"

# Called to release the lock.
def release(my):
    eval(UNLOCK, [my.lock], [my.token])
