def read_token(path):
    """Return the creation zxid of the node at path."""
    stat, data = get(path, stat=True)
    if stat == None:
        fail("node was deleted")
    return stat.czxid


def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    my.fence = read_token(my.place)
    while True:
        nodes = by_number(children(), "lock-")
        pos = nodes.index(my.place)
        if pos == 0:
            return
        w = watch(nodes[pos - 1])
        if w:
            wait(w)


def holds(my):
    return exists(my.place)


def release(my):
    delete(my.place)
