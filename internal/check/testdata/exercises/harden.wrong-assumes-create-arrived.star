# Expects to find its znode after every lost create.
# Stage: 6
# Explanation: c1's request is lost: create
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch(queue[at - 1])
        if gone:
            wait(gone)
    my.fence = int(my.place[-10:])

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
