# Wrong: all waiters enter together when the first znode is deleted.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    first = by_number(children(), "lock-")[0]
    if first != my.place:
        departure = watch(first)
        if departure:
            wait(departure)
