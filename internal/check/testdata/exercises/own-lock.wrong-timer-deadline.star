def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        limit = deadline(40000)
        while not limit.passed and not wait(w, timeout = 10000):
            pass

def release(my):
    surely(delete, my.place)

def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

# Stage: 3
# Explanation: No client holds the lock, but only a timer wakes c2.
# Explanation: c2's deadline of 40 s has passed.
