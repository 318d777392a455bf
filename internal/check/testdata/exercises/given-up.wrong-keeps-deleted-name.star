# Wrong: the next attempt uses the name of the znode that give_up deleted.
load("queue.star", "give_up", "wait_for_turn")

def acquire(my):
    my.place = my.place or create("lock-", EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)

def release(my):
    delete(my.place)
    my.place = None
