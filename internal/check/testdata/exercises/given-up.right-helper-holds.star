def holds(queue, name):
    return queue[0] == name

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if holds(queue, my.place):
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(my):
    delete(my.place)

def give_up(my):
    if my.place:
        delete(my.place)
