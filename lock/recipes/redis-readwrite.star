"""A read/write lock with no queue, so readers can starve a writer."""

service = "redis"
places = 1000                           # number of permits; a writer takes them all

# The key is a hash that maps each holder to its hold count. An extra "write" field marks a write lock.
TAKE = """
    -- take
    local writes, own = ARGV[3] == "write", redis.call("hexists", KEYS[1], ARGV[2]) == 1
    if ARGV[4] ~= "1" and not own then
        return 2                            -- the lease has expired
    elseif not own and redis.call("exists", KEYS[1]) == 1 and (writes or redis.call("hexists", KEYS[1], "write") == 1) then
        return 0
    end
    redis.call("hset", KEYS[1], ARGV[2], ARGV[4])
    if writes then
        redis.call("hset", KEYS[1], "write", 1)
    end
    redis.call("pexpire", KEYS[1], ARGV[1])
    return 1
"""

LEAVE = """
    -- leave
    if redis.call("hexists", KEYS[1], ARGV[1]) == 0 then
        return 0
    end
    if ARGV[2] == "write" then
        redis.call("hdel", KEYS[1], "write")
    end
    if ARGV[3] == "0" then
        redis.call("hdel", KEYS[1], ARGV[1])
    else
        redis.call("hset", KEYS[1], ARGV[1], ARGV[3])
    end
    return 1
"""

def start(my):
    my.token, my.reads, my.writes = unique(), 0, 0

def share(my):
    return 1 if my.mode == "read" else 0        # 0 means all permits

def kind(my):
    return "read" if my.mode == "read" else "write"

def acquire(my):
    if kind(my) == "write" and my.reads > my.writes:
        fail("cannot upgrade a read lock: it would wait for itself to stop reading")
    got = 0
    while not got:
        got = attempt(eval, TAKE, [my.lock], [my.lease, my.token, kind(my), my.reads + my.writes + 1])
        if not got:
            pause(200)
    if got == 2:
        fail("lock is not held")
    count(my, 1)
    return "there is no writer" if kind(my) == "read" else "there is no other holder"

def count(my, by):
    if kind(my) == "read":
        my.reads += by
    else:
        my.writes += by

def release(my):
    count(my, -1)
    ending = kind(my) if my.writes == 0 else "nested"
    if not surely(eval, LEAVE, [my.lock], [my.token, ending, my.reads + my.writes]):
        fail("lock is not held")
