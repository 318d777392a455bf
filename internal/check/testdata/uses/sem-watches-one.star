# Watches one holder, so it sleeps while the other's permit is free.
places = 2

def share(my):
    return 1

def acquire(my):
    my.node = create("t-", EPHEMERAL_SEQUENTIAL)
    while True:
        q = sorted(children())
        i = q.index(my.node)
        if i < places:
            return
        w = watch(q[i - places])
        if w:
            wait(w)

def release(my):
    delete(my.node)
