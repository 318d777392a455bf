# Wrong: the server lists children in no particular order.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = children()
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)
