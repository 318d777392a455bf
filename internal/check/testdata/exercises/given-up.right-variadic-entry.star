def acquire(my, *args, **kwargs):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(*args):
    delete(args[0].place)

def give_up(my):
    if my.place:
        delete(my.place)
