"""A queue that does not check whether the watched znode still exists."""

load("queue.star", "give_up", "release")

in_order = True
faulty = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return "it has the lowest sequence number"
        wait(watch(queue[at - 1]))      # bug: blocks forever if the znode is already deleted
