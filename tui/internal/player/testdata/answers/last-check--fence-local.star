def acquire(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    info = exists(my.place)
    if not info:
        fail("node is gone")
    my_fence = info.czxid  # later node, bigger token
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def holds(my): return exists(my.place)

def release(my):
    delete(my.place)
