# Registers each client once, in a znode that looks like those of the queue.
def start(my):
    my.is_new = True

def acquire(my):
    if my.is_new:
        retry(create, "client-", EPHEMERAL_SEQUENTIAL)
        my.is_new = False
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

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, place)
