"""Two waiters both delete an expired lock."""

service = "redis"

EXPIRES_AFTER = 30000

def now():
    return eval("local t = redis.call('time') return t[1] * 1000 + math.floor(t[2] / 1000)", [], [])

def lock(my):
    if set(my.lock, str(now() + EXPIRES_AFTER), nx = True):
        return True
    value = get(my.lock)
    if value == None or int(value) > now():
        return False
    delete(my.lock)
    return set(my.lock, str(now() + EXPIRES_AFTER), nx = True)

def acquire(my):
    while not lock(my):
        pause(500)

def release(my):
    delete(my.lock)
