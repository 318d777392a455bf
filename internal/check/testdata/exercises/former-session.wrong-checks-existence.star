# Wrong: the old session's znode also exists and has an owner.
load("queue.star", "give_up", "release", "wait_for_turn")

def acquire(my):
    mark = "lock-" + my.name + "-"
    for name in by_number(children(), mark):
        stat = exists(name)
        if stat and stat.ephemeralOwner != 0:
            my.place = name
            return wait_for_turn(my)
    my.place = create(mark, EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)
