"""python-redis-lock 3.3.0: waiters block on a signal list."""

service = "redis"
EXPIRE = 10     # seconds; 0 is no expiry, the library's default

UNLOCK = """
    local name, signal = unpack(KEYS)
    if redis.call("GET", name) == ARGV[1] then
        redis.call("DEL", signal)
        redis.call("LPUSH", signal, 1)
        redis.call("DEL", name)
        return 0
    end
    return 1
"""

def start(my):
    my.id, my.signal = unique(), "signal:" + my.lock

def acquire(my):
    if get(my.lock) == my.id:
        fail("already acquired")
    while not set(my.lock, my.id, nx = True, ex = EXPIRE or None):
        blpop(my.signal, EXPIRE)

def release(my):
    status = catch("NoScriptError", evalsha, sha1(UNLOCK), [my.lock, my.signal], [my.id])
    if status == "NoScriptError":
        status = eval(UNLOCK, [my.lock, my.signal], [my.id])
    if status:
        fail("not acquired")
    delete(my.signal)
