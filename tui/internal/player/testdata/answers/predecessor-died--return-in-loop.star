def people_ahead(me):
    line = by_number(children(), "lock-")
    return line[:line.index(me)]

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    ahead = people_ahead(my.place)
    while len(ahead) > 0:
        w = watch(ahead[-1])
        if w:
            wait(w)
        ahead = people_ahead(my.place)   # check again!
        return "nobody is ahead of me"

def release(my):
    delete(my.place)
