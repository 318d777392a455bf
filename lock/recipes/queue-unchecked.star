"""A queue whose clients do not recheck their position after a wakeup."""

load("queue.star", "give_up", "release")

in_order = True
faulty = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    queue = by_number(children(), "lock-")
    at = queue.index(my.place)
    if at > 0:
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)             # bug: an earlier client may still hold the lock
    return "it was first in the queue, or its watch fired"
