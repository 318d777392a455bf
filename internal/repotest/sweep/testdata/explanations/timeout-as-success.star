def acquire(my):
    my.node = create("q-", EPHEMERAL_SEQUENTIAL)
    line = sorted(children())
    i = line.index(my.node)
    if i > 0:
        w = watch(line[i-1])
        if w:
            wait(w, timeout=2000)
def release(my):
    delete(my.node)
