"""A queue in which every waiter watches the list of children."""

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if sorted(names)[0] == my.place:
            return
        wait(changed)

def release(my):
    delete(my.place)    # leave the queue

def give_up(my):
    if my.place:
        delete(my.place)
