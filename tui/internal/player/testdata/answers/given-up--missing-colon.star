def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def give_up(my):
    if (my.place != None)
        print("leaving the queue")
        delete(my.place)

def release(my):
    delete(my.place)
