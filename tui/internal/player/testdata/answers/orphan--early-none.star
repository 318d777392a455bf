def find_my_node(prefix):
    """Look for a node that I made earlier."""
    sync()
    for child in children():
        if child.startswith(prefix):
            return child
        return None


def wait_in_line(my):
    my.place = find_my_node(my.prefix)
    if my.place == None:
        my.place = create(my.prefix, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)


def acquire(my):
    my.prefix = "lock-{}-".format(unique())
    while attempt(wait_in_line, my) == LOST:
        continue


def release(my):
    surely(delete, my.place)
