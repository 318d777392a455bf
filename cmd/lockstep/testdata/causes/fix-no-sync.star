load("queue.star", "release", "give_up", "wait_for_turn")

def acquire(my):
    mark = "lock-" + unique() + "-"
    my.place = None
    while not my.place:
        my.place = attempt(create, mark, EPHEMERAL_SEQUENTIAL)
        if not my.place:
            for name in retry(children):
                if name.startswith(mark):
                    my.place = name
    return wait_for_turn(my)
