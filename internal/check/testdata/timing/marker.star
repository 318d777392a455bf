service = "redis"
def acquire(my):
    set("waiting:" + my.name, "1", px = 2000)
    while not set(my.lock, my.name, nx = True, px = 10000):
        if not get("waiting:" + my.name):
            return
        pause(500)
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
