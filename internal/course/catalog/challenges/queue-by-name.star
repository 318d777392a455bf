def acquire(my):  # my holds this client's variables
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())  # bug: sorts by name, not by number
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(my):
    delete(my.place)
