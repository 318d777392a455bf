in_order = True

def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    queue = by_number(children(), "lock-")
    at = queue.index(my.place)
    if at > 0:
        departure = watch(queue[at - 1])
        if departure:  # false if it does not exist
            wait(departure)  # bug: no check after the wakeup

def release(my):
    delete(my.place)
