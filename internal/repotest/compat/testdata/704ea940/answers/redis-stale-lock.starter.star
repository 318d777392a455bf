service = "redis"

UNLOCK = """
    -- compare and delete
    local value = redis.call("get", KEYS[1])
    if value and value:match("%S+") == ARGV[1] then
        return redis.call("del", KEYS[1])
    end
    return 0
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
        if value and expired(value):
            delete(my.lock)
        else:
            pause(200)
    return "it set the key"

# Called to release the lock.
def release(my):
    eval(UNLOCK, [my.lock], [my.token])
