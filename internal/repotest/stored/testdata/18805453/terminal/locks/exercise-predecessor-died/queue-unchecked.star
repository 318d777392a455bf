# Called to request the lock. The client holds the lock when this returns.
def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:  # false if it does not exist
            wait(departure)

# Called to release the lock.
def release(my):
    delete(my.place)
