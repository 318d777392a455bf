def acquire(my):
    while attempt(wait_in_line, my) == LOST:
        continue

def wait_in_line(my):
    my.mark = "lock-" + unique() + "-"
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)

def find(mark):
    sync()
    for name in children():
        if name.startswith(mark):
            return name
