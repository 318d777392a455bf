"""A semaphore in a sorted set, which a client joins in one atomic step."""

service = "redis"
places = 2

JOIN = """
    -- take a ticket and join
    return redis.call("zadd", KEYS[1], redis.call("incr", KEYS[2]), ARGV[1])
"""

# Called before each acquire. Returns the number of permits needed, or 0 for all.
def share(my):
    return 1

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.id = unique()
    eval(JOIN, [my.lock, my.lock + ":tickets"], [my.id])
    while zrank(my.lock, my.id) >= places:
        pause(200)
    return "its ticket is among the %d lowest" % places

# Called to release the lock.
def release(my):
    zrem(my.lock, my.id)

# Called to clean up when acquire ends without the lock.
def give_up(my):
    surely(zrem, my.lock, my.id)
