in_order = True

def acquire(my):  # my holds this client's variables
    if my.locked:
        fail("deadlock: the client already holds the lock")
    wait_in_line(my)  # bug: keeps the old znode
    my.locked = True
    return "it has the lowest sequence number"

def wait_in_line(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(enqueue, my.mark)
    while my.place == LOST:  # the create may have succeeded
        my.place = attempt(find_or_create, my.mark)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:  # false if it does not exist
            wait(departure)

def enqueue(mark):
    return create(mark, EPHEMERAL_SEQUENTIAL, parents = True)

def find_or_create(mark):
    sync()  # this server may not have applied the create yet
    for name in children():
        if name.startswith(mark):
            return name
    return create(mark, EPHEMERAL_SEQUENTIAL)

def release(my):
    if not surely(delete, my.place):
        fail("its znode was deleted")
    my.locked = False
