# give_up deletes a znode that does not exist.
def again(request, *args, **options):
    while True:
        reply = attempt(request, *args, **options)
        if reply != LOST:
            return reply

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(again(children), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(my):
    again(delete, my.place)

def give_up(my):
    if my.place:
        again(delete, my.name)
