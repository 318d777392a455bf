# Wrong: the znode of a crashed client stays in the queue.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    my.place = create("lock-", sequence = True)
    return wait_for_turn(my)
