def acquire(my):  # attempt returns LOST if a reply is lost
    while attempt(wait_in_line, my) == LOST:  # bug: keeps the old znode
        continue

def wait_in_line(my):  # my holds this client's variables
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    for znode in by_number(children(), "lock-"):
        if znode == my.place:
            return
        departure = watch(znode)
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)  # surely retries after a lost connection
