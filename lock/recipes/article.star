"""A lock often seen in articles, with three bugs."""

faulty = True

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())
        at = queue.index(my.place)
        if at == 0:                         # bug 1: c1-…2 sorts before c2-…1
            return "its znode sorts first"
        wait(watch(queue[at - 1]))          # bug 2: blocks forever if the znode is already deleted

def release(my):
    delete(my.place)

# Bug 3: there is no give_up, so a client that times out leaves a znode that blocks the queue.
