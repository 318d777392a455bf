in_order = True

def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def holds(my): return exists(my.place)  # bug: soon out of date

def release(my):
    delete(my.place)
