def acquire(my):
    my.mark = unique()
    while attempt(wait_in_line, my) == LOST:
        continue

def wait_in_line(my):
    my.place = mine(my) or create("lock-", EPHEMERAL_SEQUENTIAL, data = my.mark)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)

def mine(my):
    sync()
    for name in children():
        if get(name) == my.mark:
            return name
