# Registers the client in an ephemeral znode, in every acquire.
def acquire(my):
    retry(create, "/client-" + my.name, EPHEMERAL)
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        retry(sync)
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            my.fence = retry(exists, my.place).czxid
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def find(mark):
    for name in retry(children):
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, my.place)
    surely(delete, "/client-" + my.name)

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, place)
