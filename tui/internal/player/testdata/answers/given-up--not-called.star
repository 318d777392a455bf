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

def release(my):
    delete(my.place)

def give_up(my):
    # same thing as releasing
    if my.place:
        release
