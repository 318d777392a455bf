# Persistent tickets: each crash loses a permit for good.
places = 2

def share(my):
    return 1

def acquire(my):
    my.node = create("t-", sequence=True)
    while True:
        names, changed = watch_children()
        if my.node in sorted(names)[:places]:
            return
        wait(changed)

def release(my):
    delete(my.node)
