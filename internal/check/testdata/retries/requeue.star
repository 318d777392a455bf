"""A waiter that times out leaves the queue and joins it again."""

def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        names = sorted(children(), key = lambda n: n.split("-")[-1])
        if names[0] == my.node:
            return
        gone = watch(names[names.index(my.node) - 1])
        if gone:
            wait(gone, timeout = 500)
        if min(children()) == my.node:
            return
        delete(my.node)
        pause(300)

def release(my):
    delete(my.node)
