def acquire(my):
    my.mark = "lock-" + unique() + "-"
    while attempt(wait_in_line, my) == LOST:
        retry(sync)
        for name in retry(children):
            if name.startswith(my.mark):
                surely(delete, name)

def wait_in_line(my):
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)
