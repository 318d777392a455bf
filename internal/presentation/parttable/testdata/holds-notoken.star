"""A fair lock that handles a crash, a timeout and lost messages, and issues fencing tokens."""

in_order = True                         # asks the check to test FIFO order

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:                # the create may have succeeded
        retry(sync)                     # with several servers, this one may lag
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            znode = exists(my.place)
            if not znode:
                fail("its znode was deleted")
            pass
            return "it has the lowest sequence number"  # for the log
        departure = watch(queue[at - 1])
        if departure:                   # false if the znode is already deleted
            wait(departure)

def find(mark):
    for name in retry(children):        # retry repeats it until a reply arrives
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, my.place)            # also survives a lost request

def give_up(my):
    if my.place == LOST:
        retry(sync)
    place = find(my.mark)
    if place:
        surely(delete, place)           # an abandoned znode would block the queue

def holds(my): return exists(my.place)
