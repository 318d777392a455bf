"""Spring Integration's RedisLockRegistry in its default mode, SPIN_LOCK."""

service = "redis"

OBTAIN = """
    local owner = redis.call("get", KEYS[1])
    if owner and owner ~= ARGV[1] then return false end
    if owner then
        redis.call("pexpire", KEYS[1], ARGV[2])
    else
        redis.call("set", KEYS[1], ARGV[1], "px", ARGV[2])
    end
    return true
"""

REMOVE = 'return redis.call("get", KEYS[1]) == ARGV[1] and redis.call("unlink", KEYS[1])'

def start(my):
    my.client_id = unique()

def acquire(my):
    while not eval(OBTAIN, [my.lock], [my.client_id, my.lease]):
        pause(100)

def release(my):
    if not eval(REMOVE, [my.lock], [my.client_id]):
        fail("the lock has expired")
