# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())
        at = queue.index(my.place)
        if at == 0:
            return "its znode sorts first"
        wait(watch(queue[at - 1]))

# Called to release the lock.
def release(my):
    delete(my.place)
