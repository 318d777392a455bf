service = "redis"
def acquire(my):
    n = 0
    while not set(my.lock, my.name, nx = True, px = 10000):
        n += 1
        pause(min(50 * n, 1000))
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
