# A constant 0 is a token, but the same for all.
# Stage: 8
# Explanation: sent the same token, 0,
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch(queue[at - 1])
        if gone:
            wait(gone)
    my.fence = 0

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
