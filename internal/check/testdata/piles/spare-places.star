# A waiter adds a znode after each timeout, but waits with its first and deletes them all.
def acquire(my):
    my.nodes = [create("q-", EPHEMERAL_SEQUENTIAL)]
    while True:
        q = sorted(children())
        i = q.index(my.nodes[0])
        if i == 0:
            return
        w = watch(q[i - 1])
        if w and not wait(w, timeout = 3000):
            my.nodes.append(create("q-", EPHEMERAL_SEQUENTIAL))

def release(my):
    for n in reversed(my.nodes):
        delete(n)
