def acquire(my):
    me = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        kids, w = watch_children()
        if min(kids) == me:
            return
        wait(w)
def release(my):
    kids = children()
    if kids:
        delete(min(kids))
