# The token is the low half of a zxid, which restarts with each leader.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    my.fence = exists(my.place).czxid & 0xffffffff
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def holds(my):
    return exists(my.place)

def release(my):
    delete(my.place)
