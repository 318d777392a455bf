service = "redis"
STOP = True
EXTEND = 'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("pexpire", KEYS[1], ARGV[2]) end return 0'
FREE = 'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end return 0'

def acquire(my):
    my.token = unique()
    while not attempt(set, my.lock, my.token, nx = True, px = my.lease):
        pause(1000)
    my.on = True
    background(extend, my)

def extend(my):
    while my.on:
        pause(my.lease / 3)
        if attempt(eval, EXTEND, [my.lock], [my.token, my.lease]) == LOST and STOP:
            return

def release(my):
    my.on = False
    attempt(eval, FREE, [my.lock], [my.token])
