# Called to request the lock. The client holds the lock when this returns.
def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    znode = exists(my.place)
    if not znode:
        fail("its znode was deleted")
    my.fence = znode.czxid  # a later znode has a higher czxid
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

# Called before a write, to check that the client still holds the lock.
def holds(my): return exists(my.place)

# Called to release the lock.
def release(my):
    delete(my.place)
