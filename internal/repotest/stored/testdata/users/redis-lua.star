service = 'redis'

UNLOCK = '''
if redis.call("get",KEYS[1]) == ARGV[1] then
    return redis.call("del",KEYS[1])
else
    return 0
end'''

def acquire(my):
    my.value = unique()
    delay = 10
    while not attempt(set, my.lock, my.value, nx=True, px=my.lease):
        pause(delay)
        delay = min(delay * 2, 640)

def release(my):
    attempt(eval, UNLOCK, [my.lock], [my.value])
