"""A semaphore whose permits belong to the first two clients in a queue."""

places = 2

def share(my):
    return 1

def acquire(my):
    my.place = create("permit-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if sorted(names).index(my.place) < places:
            return
        wait(changed)

def release(my):
    delete(my.place)    # return the permit

def give_up(my):
    if my.place:
        delete(my.place)
