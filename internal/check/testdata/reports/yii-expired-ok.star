"""An expired lock is replaced atomically."""

service = "redis"

EXPIRES_AFTER = 30000
COMPARE_AND_SET = """
    if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
    redis.call('set', KEYS[1], ARGV[2])
    return 1
"""

def now():
    return eval("local t = redis.call('time') return t[1] * 1000 + math.floor(t[2] / 1000)", [], [])

def lock(my):
    if set(my.lock, str(now() + EXPIRES_AFTER), nx = True):
        return True
    value = get(my.lock)
    if value == None or int(value) > now():
        return False
    return eval(COMPARE_AND_SET, [my.lock], [value, str(now() + EXPIRES_AFTER)]) == 1

def acquire(my):
    while not lock(my):
        pause(500)

def release(my):
    delete(my.lock)
