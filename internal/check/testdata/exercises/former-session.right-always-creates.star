# Right: it never reuses a znode.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    my.place = create("lock-" + my.name + "-", EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)
