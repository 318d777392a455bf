# Explanation: never learned that this znode was its own
def acquire(my):
    while attempt(wait_in_line, my) == LOST:
        continue

def wait_in_line(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)

def give_up(my):
    if my.place:
        delete(my.place)
