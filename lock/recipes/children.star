"""A queue with child watches: every arrival and every release wakes all waiters."""

load("queue.star", "give_up", "release")

in_order = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, change = watch_children()
        if by_number(names, "lock-").index(my.place) == 0:
            return "it has the lowest sequence number"
        wait(change)
