"""A reentrant lock with lease renewal. Like Redisson 3.12.4, it does not wait for replicas."""

service = "redis"

# The key is a hash with one field, which maps the holder to its hold count.
ENTER = """
    -- take or re-enter
    if redis.call("exists", KEYS[1]) == 1 and redis.call("hexists", KEYS[1], ARGV[2]) == 0 then
        return redis.call("pttl", KEYS[1])  -- held by another client: return the TTL in ms
    end
    redis.call("hincrby", KEYS[1], ARGV[2], 1)
    redis.call("pexpire", KEYS[1], ARGV[1])
"""

RENEW = """
    -- renew
    if redis.call("hexists", KEYS[1], ARGV[2]) == 0 then
        return 0
    end
    return redis.call("pexpire", KEYS[1], ARGV[1])
"""

LEAVE = """
    -- leave or free
    if redis.call("hexists", KEYS[1], ARGV[3]) == 0 then
        return nil
    elseif redis.call("hincrby", KEYS[1], ARGV[3], -1) > 0 then
        redis.call("pexpire", KEYS[1], ARGV[2])
        return 0
    end
    redis.call("del", KEYS[1])
    redis.call("publish", KEYS[2], ARGV[1])
    return 1
"""

def start(my):
    my.id, my.held, my.watchdogs = unique(), 0, 0
    my.channel = my.lock + ":free"      # releases are published here

def acquire(my):
    if take(my):
        news = surely(subscribe, my.channel)
        left = take(my)                 # retry in case the release preceded the subscription
        while left:
            wait(news, timeout = left)  # a crashed holder publishes nothing, so wait at most its TTL
            left = take(my)
    return "the hash contains its ID"

def take(my):
    """Returns 0 if the lock was acquired, or the time to wait in milliseconds."""
    left = attempt(eval, ENTER, [my.lock], [my.lease, my.id])
    if left == LOST:
        return 200
    if left != None:
        return max(left, 200)
    my.held += 1
    if my.held == 1:
        my.watchdogs += 1
        background(watchdog, my, my.watchdogs)
    return 0

def watchdog(my, number):
    while True:
        pause(my.lease / 3)
        if my.held == 0 or my.watchdogs != number:
            return
        if attempt(eval, RENEW, [my.lock], [my.lease, my.id]) == 0:
            my.held = 0                 # the lock is lost, and the application is not notified
            return

def release(my):
    my.held = max(0, my.held - 1)
    over = deadline(my.lease)
    again = False
    while True:
        left = attempt(eval, LEAVE, [my.lock, my.channel], ["free", my.lease, my.id])
        if left == LOST:
            if my.held > 0 or over.passed:
                fail(LOST)              # a retry could decrement the hold count twice
            again = True
            pause(200)
        elif left == None:
            my.held = 0
            if again:
                return                  # an earlier attempt released the lock
            fail("lock is not held")    # the lease has expired
        elif left == 1 or my.held > 0:
            return
        # The server counted an extra acquire whose reply was lost, so release again.
