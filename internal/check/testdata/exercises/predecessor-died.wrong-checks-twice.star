# Wrong: one more check is not enough if two predecessors crash.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    for _ in range(2):
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at > 0:
            departure = watch(queue[at - 1])
            if departure:
                wait(departure)
