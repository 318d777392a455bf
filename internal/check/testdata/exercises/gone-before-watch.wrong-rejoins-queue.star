# Wrong: two clients can keep moving to the back of the queue, each behind the other.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)
        else:
            delete(my.place)
            my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
