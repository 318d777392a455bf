# marks its znode as abandoned; the successor deletes it
def acquire(my):
    my.place = None
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        data, _, w = watch_data(queue[at - 1])
        if data == "gone":
            delete(queue[at - 1])
        elif w:
            wait(w)
def release(my):
    delete(my.place)
def give_up(my):
    if my.place: set(my.place, "gone")
