# An expired waiter takes a permit that the others cannot see.
places = 2

def share(my):
    return 1

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if len([n for n in names if n < my.place]) < 2:
            return
        wait(changed)

def release(my):
    surely(delete, my.place)
