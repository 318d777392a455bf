service = "redis"

def acquire(my):
    while not set(my.lock, my.name, nx = True, px = 30000):
        pexpire(my.lock, 20000)     # leaves enough time for the hold
        pause(25000)

def release(my):
    eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", [my.lock], [my.name])
