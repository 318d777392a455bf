# Right: it lists the queue again after each wakeup.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    queue = by_number(children(), "lock-")
    while queue.index(my.place) > 0:
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)
        queue = by_number(children(), "lock-")
