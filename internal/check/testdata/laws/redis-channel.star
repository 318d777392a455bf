"""One key without a lease, whose release is announced on a channel. A crash leaves it taken."""

service = "redis"

def acquire(my):
    my.released = subscribe("released")
    while not setnx(my.lock, my.name):
        wait(my.released)
    my.released.close()

def release(my):
    delete(my.lock)
    publish("released", my.name)

def give_up(my):
    if my.released:
        my.released.close()
