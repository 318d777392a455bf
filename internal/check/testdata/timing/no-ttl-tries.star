service = "redis"
def acquire(my):
    for _ in range(5000):
        if set(my.lock, my.name, nx = True):
            return
        pause(100)
    fail("timeout")
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
