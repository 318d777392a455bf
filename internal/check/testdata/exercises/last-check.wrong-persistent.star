def acquire(my):
    my.place = create("lock-", PERSISTENT_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def holds(my):
    return exists(my.place)

def release(my):
    delete(my.place)
