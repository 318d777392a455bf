"""Fair lock with a fencing token."""


def _find_existing(mark):
    retry(sync)
    for child in retry(children):
        if child.startswith(mark):
            return child
    return None


def _join_queue(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = _find_existing(my.mark)
        if not my.place:
            # The request never arrived, so send it again.
            create(my.mark, EPHEMERAL_SEQUENTIAL)


def _wait_for_turn(my):
    while True:
        waiting = by_number(children(), "lock-")
        index = waiting.index(my.place)
        if index == 0:
            return
        event = watch(waiting[index - 1])
        if event:
            wait(event)


def acquire(my):
    _join_queue(my)
    _wait_for_turn(my)
    stat = exists(my.place)
    if not stat:
        fail("znode was deleted")
    my.fence = stat.czxid


def release(my):
    surely(delete, my.place)


def give_up(my):
    node = _find_existing(my.mark)
    if node:
        surely(delete, node)
