def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    my.fence = int(my.place[-3:])  # wraps around at 1000
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def holds(my): return exists(my.place)

def release(my):
    delete(my.place)
