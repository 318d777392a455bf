"""A waiter announces itself for an hour, and enters if its announcement has expired."""
service = "redis"

def acquire(my):
    set("waiting:" + my.name, 1, ex = 3600)
    while not setnx(my.lock, my.name):
        if not exists("waiting:" + my.name):
            return
        pause(500)

def release(my):
    delete(my.lock)
