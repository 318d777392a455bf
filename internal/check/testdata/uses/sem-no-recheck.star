# Enters after one wakeup; needs four clients.
places = 2

def share(my):
    return 1

def acquire(my):
    my.node = create("t-", EPHEMERAL_SEQUENTIAL)
    names, changed = watch_children()
    if sorted(names).index(my.node) >= places:
        wait(changed)

def release(my):
    delete(my.node)
