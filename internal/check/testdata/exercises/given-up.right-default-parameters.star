def acquire(my, prefix = "lock-", timeout = None):
    my.place = create(prefix, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(my, *, force = False):
    delete(my.place)

def give_up(my):
    if my.place:
        delete(my.place)
