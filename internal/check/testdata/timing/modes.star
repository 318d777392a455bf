service = "redis"
modes = ["a","b","c","d","e","f","g","h","i"]
def acquire(my):
    while not set(my.lock, my.name, nx = True, px = 10000):
        pause(100)
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
