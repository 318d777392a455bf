def acquire(my):
    while True:
        my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
        queue = sorted(children())
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    delete(my.place)

# Explanation: 3: c2 creates lock-1.
# Explanation: 3: c2 creates lock-2.
# Explanation: c2 watches lock-1. c2 waits.
# Explanation: in the queue, and never deleted the first.
