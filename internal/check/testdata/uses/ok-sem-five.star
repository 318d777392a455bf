# Five permits.
places = 5

def share(my):
    return 1

def acquire(my):
    my.node = create("t-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if my.node in sorted(names)[:places]:
            return
        wait(changed)

def release(my):
    delete(my.node)
