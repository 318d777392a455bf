def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    my.fence = int(my.place[-10:])
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def holds(my):
    sync()
    return exists(my.place) and exists(my.place)

def release(my):
    delete(my.place)

# Depends on the parent
