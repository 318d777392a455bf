"""A queue whose holder checks its lock before writing, but has no fencing token."""

load("queue.star", "give_up", "release", "wait_for_turn")

in_order = True
faulty = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)    # bug: without a token, the account accepts a late write
    return wait_for_turn(my)

def holds(my):
    return exists(my.place)
