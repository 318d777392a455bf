# shows who is waiting in /waiting-NAME, and removes that first
def acquire(my):
    my.place = None
    create("/waiting-" + my.name, EPHEMERAL)
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w: wait(w)
def release(my):
    delete("/waiting-" + my.name)
    if my.place: delete(my.place)
give_up = release
