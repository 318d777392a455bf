# its marker is sequential too, and is deleted first
def acquire(my):
    my.marker = None
    my.place = None
    my.marker = create("a-", EPHEMERAL_SEQUENTIAL)
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    for name in [my.marker, my.place]:
        if name:
            delete(name)

give_up = release
