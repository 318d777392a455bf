# deletes its marker and its place in one transaction
def acquire(my):
    my.place = None
    t = transaction()
    t.create("a-" + my.name, EPHEMERAL)
    t.create("lock-", EPHEMERAL_SEQUENTIAL)
    my.place = t.commit()[1]
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    if my.place:
        t = transaction()
        t.delete("a-" + my.name)
        t.delete(my.place)
        t.commit()

give_up = release
