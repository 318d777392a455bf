service = "redis"
def acquire(my):
    while not eval("""
        redis.call('set',KEYS[1],0,'nx','px',30000)
        if redis.call('get',KEYS[1]) == '0' then return redis.call('incr',KEYS[1]) end
        return 0""", [my.lock], []):
        pause(1000)
def release(my):
    eval("if redis.call('get',KEYS[1]) == '1' then redis.call('decr',KEYS[1]) end", [my.lock], [])
