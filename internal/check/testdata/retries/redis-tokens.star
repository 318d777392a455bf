"""A new token and a longer delay for each attempt."""

service = "redis"

def acquire(my):
    tries = 0
    while True:
        tries += 1
        my.token = unique()
        if set(my.lock, my.token, nx = True, px = 30000):
            return "try " + str(tries)
        pause(min(50 * tries, 1000))

def release(my):
    eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0", [my.lock], [my.token])
