in_order = True

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        retry(sync)
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    queue = by_number(children(), "lock-")
    for name in reversed(queue[:queue.index(my.place)]):
        while True:
            departure = watch(name)
            if not departure:
                break
            wait(departure)

def find(mark):
    for name in retry(children):
        if name.startswith(mark):
            return name

def release(my):
    delete(my.place)

def give_up(my):
    if my.place == LOST:
        retry(sync)
    place = find(my.mark)
    if place:
        surely(delete, place)
