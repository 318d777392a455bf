"""A semaphore: the first clients in the queue each hold one permit."""

load("queue.star", "give_up", "release")

places = 2
in_order = True

def share(my):
    return 1

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, change = watch_children()            # any holder may release its permit first
        at = by_number(names, "lock-").index(my.place)
        if at < places:
            return "it is number %d in the queue, and the limit is %d" % (at + 1, places)
        wait(change)
