def acquire(my):  # attempt returns LOST if a reply is lost
    my.mark = "lock-" + unique() + "-"
    while attempt(wait_in_line, my) == LOST:
        continue

def wait_in_line(my):  # my holds this client's variables
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    for _ in range(3):
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def find(mark):
    sync()  # with several servers, this one may lag
    for name in children():
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, my.place)  # surely retries after a lost connection
