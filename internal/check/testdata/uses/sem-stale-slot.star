# Release keeps my.node, so the second acquire takes no slot.
places = 2

def share(my):
    return 1

def acquire(my):
    while not my.node:
        names, changed = watch_children()
        my.node = create("a", EPHEMERAL) or create("b", EPHEMERAL)
        if not my.node:
            wait(changed)

def release(my):
    delete(my.node)
