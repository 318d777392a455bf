# The GT option of PEXPIRE, which this lock uses only in a script, needs Redis 7.0.
service = "redis"
def acquire(my):
    while not set(my.lock, unique(), nx = True, px = 1000):
        pause(100)
    eval("return redis.call('pexpire', KEYS[1], 2000, 'GT')", [my.lock], [])
def release(my):
    delete(my.lock)
