# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())
        at = queue.index(my.place)
        if at == 0:
            return "its znode sorts first"
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

# Called to release the lock.
def release(my):
    if not surely(delete, my.place):
        fail("its znode was deleted")

# Called to clean up when acquire ends without the lock.
def give_up(my):
    if my.place:
        surely(delete, my.place)  # an abandoned znode would block the queue
