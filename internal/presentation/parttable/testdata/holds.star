def acquire(my):
    my.tag = "lock-" + unique() + "-"
    my.node = create(my.tag, EPHEMERAL_SEQUENTIAL)
    my.fence = int(my.node[-10:])
    while True:
        q = by_number(children(), "lock-")
        i = q.index(my.node)
        if i == 0:
            return
        w = watch(q[i - 1])
        if w:
            wait(w)

def holds(my):
    return state() == CONNECTED

def find(my):
    retry(sync)
    for c in retry(children):
        if c.startswith(my.tag):
            return c

def release(my):
    surely(delete, my.node)

def give_up(my):
    n = find(my)
    if n:
        surely(delete, n)
