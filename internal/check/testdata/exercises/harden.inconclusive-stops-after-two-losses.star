# Only two lost messages in one run lead to the call of stop.
# Feedback: second session after stop()
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        if attempt(sync) == LOST:
            stop()
            fail("the network is too unreliable")
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch(queue[at - 1])
        if gone:
            wait(gone)
    my.fence = exists(my.place).czxid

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
