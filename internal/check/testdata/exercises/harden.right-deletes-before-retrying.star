def sweep(my):
    retry(sync)
    for c in retry(children):
        if c.startswith(my.id + "."):
            surely(delete, c)
def acquire(my):
    my.id = unique()
    while True:
        me = attempt(create, my.id + ".", EPHEMERAL_SEQUENTIAL)
        if me != LOST:
            break
        sweep(my)
    while True:
        order = {int(c.split(".")[-1]): c for c in retry(children)}
        n = int(me.split(".")[-1])
        lower = [k for k in order if k < n]
        if not lower:
            st = retry(exists, me)
            if not st:
                fail("gone")
            my.fence = st.czxid
            return
        w = retry(watch, order[max(lower)])
        if w:
            wait(w)
def release(my):
    sweep(my)
def give_up(my):
    sweep(my)
