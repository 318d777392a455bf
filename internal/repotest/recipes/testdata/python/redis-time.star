service = "redis"
import time

def acquire(my):
    end = time.time() + 10
    while time.time() < end:
        if setnx(my.lock, str(time.time() + 60)):
            return True
        time.sleep(0.01)
    raise Exception(
        "could not acquire %s" % my.lock
    )

def release(my):
    delete(my.lock)
