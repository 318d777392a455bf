"""A queue that reuses a znode from the client's previous session."""

load("queue.star", "give_up", "release", "wait_for_turn")

in_order = True
faulty = True

def acquire(my):
    mark = "lock-" + my.name + "-"
    mine = [name for name in children() if name.startswith(mark)]
    if mine:
        my.place = mine[0]              # bug: the znode may belong to an old session
    else:
        my.place = create(mark, EPHEMERAL_SEQUENTIAL)
    return wait_for_turn(my)
