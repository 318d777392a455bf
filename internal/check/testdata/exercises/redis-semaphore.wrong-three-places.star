# Feedback: mutual exclusion

"""A semaphore in a sorted set, which a client joins in one atomic step."""

service = "redis"
places = 3

JOIN = """
    -- take a ticket and join
    return redis.call("zadd", KEYS[1], redis.call("incr", KEYS[2]), ARGV[1])
"""

def share(my):
    return 1

def acquire(my):
    my.id = unique()
    eval(JOIN, [my.lock, my.lock + ":tickets"], [my.id])
    while zrank(my.lock, my.id) >= places:
        pause(200)
    return "its ticket is among the %d lowest" % places

def release(my):
    zrem(my.lock, my.id)

def give_up(my):
    surely(zrem, my.lock, my.id)
