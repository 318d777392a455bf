# A waiter queues again after a timeout, behind its own old znode.
def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        while True:
            q = sorted(children())
            i = q.index(my.node)
            if i == 0:
                return
            w = watch(q[i - 1])
            if w and not wait(w, timeout = 3000):
                break

def release(my):
    delete(my.node)
