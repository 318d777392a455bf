"""A waiter measures its own wait, and enters after an hour."""

service = "redis"

def acquire(my):
    minute = wall_clock() // 60000
    while not setnx(my.lock, wall_clock() + my.lease) and wall_clock() // 60000 < minute + 60:
        pause(200)

def release(my):
    delete(my.lock)
