def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            break
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)
    # got the lock, now the token
    znode = exists(my.place)
    if not znode:
        fail("its znode was deleted")
        my.fence = znode.czxid

def holds(my): return exists(my.place)

def release(my):
    delete(my.place)
