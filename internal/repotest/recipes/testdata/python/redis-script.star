service = "redis"
from time import sleep
SCRIPT = ("if redis.call('get', KEYS[1]) == ARGV[1] then "
          "return redis.call('del', KEYS[1]) "
          "end")

def acquire(my):
    my.token = unique()
    while set(my.lock, my.token, nx=True, ex=10) is not True:
        sleep(1)

def release(my):
    client.eval(SCRIPT, 1, my.lock, my.token)
