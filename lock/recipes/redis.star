"""One key with a TTL. There is no queue, so waiters poll."""

service = "redis"

UNLOCK = """
    -- compare and delete
    if redis.call("get", KEYS[1]) == ARGV[1] then
        return redis.call("del", KEYS[1])
    end
    return 0
"""

def acquire(my):
    my.token = unique()
    while True:
        my.over = deadline(my.lease)    # when the lease expires
        if attempt(set, my.lock, my.token, nx = True, px = my.lease):
            return "it set the key"
        pause(200)

def release(my):
    if not give_up(my):
        fail("lock is not held")        # the lease has expired

def give_up(my):
    # Compare and delete atomically: between two commands, another client could acquire the lock.
    return surely(eval, UNLOCK, [my.lock], [my.token], until = my.over)
