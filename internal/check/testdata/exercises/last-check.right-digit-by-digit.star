# Computes the sequence number without int or a slice.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    my.fence = 0
    for digit in my.place.elems():
        if digit.isdigit():
            my.fence = 10 * my.fence + "0123456789".index(digit)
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

# Depends on the parent
