service = "redis"
def acquire(my):
    while not eval("if redis.call('pttl',KEYS[1]) < 500 then redis.call('set',KEYS[1],ARGV[1],'px',10000) return 1 end return 0", [my.lock], [my.name]):
        pause(500)
def release(my):
    my.held = False
    retry(eval, "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0", [my.lock], [my.name])
