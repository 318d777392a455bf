"""A queue in which each client watches its predecessor."""

in_order = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        before = watch(queue[at - 1])
        if before:
            wait(before)

def release(my):
    delete(my.place)    # leave the queue

def give_up(my):
    if my.place:
        delete(my.place)
