# Right: sorts by number, checks the watch and cleans up after a timeout.
def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "")
        at = queue.index(my.place)
        if at == 0:
            return
        before = watch(queue[at - 1])
        if before:
            wait(before)

def release(my):
    delete(my.place)

def give_up(my):
    if my.place:
        delete(my.place)
