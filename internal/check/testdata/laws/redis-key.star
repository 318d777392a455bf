"""One key with a lease. Waiters poll."""

service = "redis"

RETRY = 500
UNLOCK = """
    if redis.call("get", KEYS[1]) == ARGV[1] then
        redis.call("del", KEYS[1])
    end
"""

def acquire(my):
    my.token = unique()
    while not set(my.lock, my.token, nx = True, px = my.lease):
        pause(RETRY)

def release(my):
    eval(UNLOCK, [my.lock], [my.token])
