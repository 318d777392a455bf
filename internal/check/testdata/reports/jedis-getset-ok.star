"""A lost race leaves the value alone."""

service = "redis"

LOCK_EXPIRY_MILLIS = 60000
RESOLUTION_MILLIS = 100
COMPARE_AND_SET = """
    if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
    redis.call('set', KEYS[1], ARGV[2])
    return 1
"""

def now():
    return eval("local t = redis.call('time') return t[1] * 1000 + math.floor(t[2] / 1000)", [], [])

def is_expired_or_mine(value, uuid):
    owner, expiry = value.split(":")
    return owner == uuid or int(expiry) < now()

def acquire(my):
    uuid = unique()
    while True:
        new_lock = "%s:%d" % (uuid, now() + LOCK_EXPIRY_MILLIS)
        if set(my.lock, new_lock, nx = True):
            return
        current = get(my.lock)
        if current and is_expired_or_mine(current, uuid):
            if eval(COMPARE_AND_SET, [my.lock], [current, new_lock]):
                return
        pause(RESOLUTION_MILLIS)

def release(my):
    delete(my.lock)
