def acquire(my):
    join(my)
    await_turn(my)
    my.fence = int(my.node[-10:])
def release(my):
    if state() == CONNECTED:    # otherwise the ephemeral znode goes with the session
        surely(delete, my.node)
def find(my):
    retry(sync)
    for c in retry(children):
        if c.startswith(my.tag): return c
def join(my):
    my.tag = "lock-" + unique() + "-"
    my.node = None
    while not my.node:
        my.node = attempt(create, my.tag, EPHEMERAL_SEQUENTIAL) or find(my)
def await_turn(my):
    while True:
        q = by_number(retry(children), "lock-")
        i = q.index(my.node)
        if i == 0: return q
        w = retry(watch, q[i-1])
        if w: wait(w)
def give_up(my):
    n = find(my)
    if n: surely(delete, n)
