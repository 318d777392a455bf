# Wrong: a restarted client must get the lock again, not fail.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    mark = "lock-" + my.name + "-"
    if by_number(children(), mark):
        fail("an earlier session is still in the queue")
    my.place = create(mark, EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)
