"""Reads the server's clock once, and then retries without sleeping."""
service = "redis"

def acquire(my):
    end = eval("return redis.call('time')[1] + 11", [], [])
    while not eval("return redis.call('set', KEYS[1], ARGV[1], 'NX', 'EXAT', ARGV[2])", [my.lock], [my.name, end]):
        pass

def release(my):
    eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", [my.lock], [my.name])
