def acquire(my):  # attempt returns LOST if a reply is lost
    guid = unique()
    my.mark = f"lock-{guid}-"
    while attempt(wait_in_line, my) == LOST:
        continue

def find(mark):
    sync()
    for name in children():
        if name.startswith(mark):
            return name

def wait_in_line(my):  # my holds this client's variables
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)  # surely retries after a lost connection
