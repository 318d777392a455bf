# Wrong: if the reply to create is lost, give_up does not know which znode to delete.
load("queue.star", "release", "wait_for_turn")

def acquire(my):
    my.place = None
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)

def give_up(my):
    if my.place:
        surely(delete, my.place)
