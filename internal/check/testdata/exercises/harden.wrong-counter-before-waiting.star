# Clients can draw their tokens in another order than that of the queue.
# Stage: 8
# Explanation: The account rejects c2, which holds the lock.
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    my.fence = set(my.lock, "", version = -1).version
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch(queue[at - 1])
        if gone:
            wait(gone)

def find(mark):
    retry(sync)
    for name in retry(children):
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, my.place)

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, place)
