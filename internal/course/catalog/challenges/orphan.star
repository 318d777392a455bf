def acquire(my):  # attempt returns LOST if a reply is lost
    while attempt(wait_in_line, my) == LOST:  # bug: keeps the old znode
        continue

def wait_in_line(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)  # surely retries after a lost connection
