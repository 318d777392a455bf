# Wrong: a create that is repeated after a lost reply leaves an orphaned znode.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    my.place = retry(create, "lock-", EPHEMERAL_SEQUENTIAL)
    return retry(wait_for_turn, my)
