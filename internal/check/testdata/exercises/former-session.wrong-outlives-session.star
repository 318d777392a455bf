# Wrong: it still relies on an old session's znode, which now blocks the queue after a crash.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    mark = "lock-" + my.name + "-"
    mine = by_number(children(), mark)
    my.place = mine[0] if mine else create(mark, PERSISTENT_SEQUENTIAL)
    return wait_for_turn(my)
