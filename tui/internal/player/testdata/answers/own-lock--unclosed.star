def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w: wait(w)
def release(my):
    delete(my.place)
