"""Polls once a second with two commands, and releases with a script."""

service = "redis"

def acquire(my):
    my.token = unique()
    while True:
        if not attempt(get, my.lock) and attempt(set, my.lock, my.token, nx = True, px = my.lease):
            return "it set the key"
        pause(1000)

def release(my):
    surely(eval, "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end return 1", [my.lock], [my.token])
