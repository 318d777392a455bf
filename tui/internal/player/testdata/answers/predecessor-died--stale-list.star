def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    queue = by_number(children(), "lock-")
    at = queue.index(my.place)
    while at > 0:
        departure = watch(queue[at - 1])
        if departure:  # false if it does not exist
            wait(departure)
        # look again, maybe it only crashed
        qeue = by_number(children(), "lock-")
        at = queue.index(my.place)

def release(my):
    delete(my.place)
