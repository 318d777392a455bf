in_order = True

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:                # the create may have succeeded
        retry(sync)                     # this server may not have applied the create yet
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            my.fence = int(my.place[-3:])  # wraps around at 1000
            return "it has the lowest sequence number"
        departure = watch(queue[at - 1])
        if departure:                   # false if the znode is already deleted
            wait(departure)

def find(mark):
    for name in retry(children):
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
