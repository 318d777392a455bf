service = "redis"
from redis import WatchError

def acquire(my):
    while not setnx(my.lock, my.name):
        pause(10)

def release(my):
    pipe = pipeline()
    pipe.watch(my.lock)
    pipe.multi()
    pipe.delete(my.lock)
    try:
        pipe.execute()
    except redis.exceptions.WatchError:
        raise RuntimeError("the lock changed")
