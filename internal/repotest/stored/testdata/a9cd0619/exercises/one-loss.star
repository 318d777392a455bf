# Called to request the lock. The client holds the lock when this returns.
def acquire(my):  # attempt returns LOST if a reply is lost
    my.mark = "lock-" + unique() + "-"
    if attempt(wait_in_line, my) == LOST:
        wait_in_line(my)  # a second loss fails, and leaves the znode behind

def wait_in_line(my):  # my holds this client's variables
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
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

# Called to release the lock.
def release(my):
    surely(delete, my.place)  # surely retries after a lost connection
