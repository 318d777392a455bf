def acquire(my):
    me = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "lock-")
        i = line.index(me)
        if i == 0:
            return
        w = watch(line[i-1])
        if w:
            wait(w)
def release(my):
    delete("lock-")
