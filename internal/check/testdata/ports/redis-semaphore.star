"""redis-semaphore, without its refresh timer: holders are scored by their own clocks."""

service = "redis"
places = 2

ENTER = """
    local permits, id, lease, time = unpack(ARGV)
    redis.call("ZREMRANGEBYSCORE", KEYS[1], "-inf", time - lease)
    if redis.call("ZCARD", KEYS[1]) >= tonumber(permits) then return 0 end
    redis.call("ZADD", KEYS[1], time, id)
    redis.call("PEXPIRE", KEYS[1], lease)
    return 1
"""

def share(my):
    return 1

def acquire(my):
    my.id = unique()
    limit = wall_clock() + 10000
    while wall_clock() < limit:
        if eval(ENTER, [my.lock], [places, my.id, my.lease, wall_clock()]):
            return
        pause(100)
    fail("timed out")

def release(my):
    zrem(my.lock, my.id)
