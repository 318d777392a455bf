# Wrong: fixes two bugs, but a client that times out still leaves its znode.
def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "")
        at = queue.index(my.place)
        if at == 0:
            return
        before = watch(queue[at - 1])
        if before:
            wait(before)

def release(my):
    delete(my.place)
