def acquire(my):
    my.tag = "lock-" + unique() + "-"
    while attempt(wait_in_line, my) == LOST:
        continue

def wait_in_line(my):
    sync()
    mine = [c for c in children() if my.tag.startswith(c)]
    if mine:
        my.place = mine[0]
    else:
        my.place = create(my.tag, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)
