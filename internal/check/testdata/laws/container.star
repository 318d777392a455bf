"""A queue below a container, which the server deletes whenever it is empty. Each name has a unique prefix."""

def number(name):
    return int(name[-10:])

def acquire(my):
    my.place = create("queue/" + unique() + "-", EPHEMERAL_SEQUENTIAL, parents = CONTAINER)
    while True:
        queue = sorted(children("queue"), key = number)
        at = queue.index(my.place)
        if at == 0:
            return
        before = watch("queue/" + queue[at - 1])
        if before:
            wait(before)

def release(my):
    delete("queue/" + my.place)     # leave the queue

def give_up(my):
    if my.place:
        delete("queue/" + my.place)
