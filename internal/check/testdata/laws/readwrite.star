"""A read/write lock. A reader waits for the writers ahead of it, and a writer for every client ahead of it."""

modes = ["read", "write"]
places = 10

def share(my):
    return 1 if my.mode == "read" else places

def conflicts(my, name):
    return my.mode == "write" or name.startswith("write-")

def acquire(my):
    my.place = create(my.mode + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "")
        ahead = queue[:queue.index(my.place)]
        rivals = [name for name in ahead if conflicts(my, name)]
        if not rivals:
            return
        gone = watch(rivals[-1])
        if gone:
            wait(gone)

def release(my):
    delete(my.place)    # leave the queue

def give_up(my):
    if my.place:
        delete(my.place)
