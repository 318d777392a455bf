service = "redis"

def dog(my):
    while True:
        pause(6000)
        if not my.held:
            return
        attempt(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('pexpire',KEYS[1],10000) end return 0", [my.lock], [my.name])
def acquire(my):
    while not attempt(set, my.lock, my.name, nx = True, px = 10000):
        pause(1000)
    my.held = True
    background(dog, my)
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
