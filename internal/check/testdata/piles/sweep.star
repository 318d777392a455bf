# A waiter leaks 95 znodes, then deletes them and waits properly.
def acquire(my):
    old = []
    patient = False
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        while True:
            q = sorted(children())
            i = q.index(my.node)
            if i == 0:
                return
            w = watch(q[i - 1])
            if w and patient:
                wait(w)
            elif w and not wait(w, timeout = 120000):
                break
        old.append(my.node)
        if len(old) == 95:
            for n in old:
                delete(n)
            patient = True

def release(my):
    delete(my.node)
