in_order = True

def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        wait(watch(queue[at - 1]))  # bug: the znode may be gone

def release(my):
    delete(my.place)
