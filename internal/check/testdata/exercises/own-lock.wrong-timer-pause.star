def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)
        else:
            pause(30000)

def release(my):
    surely(delete, my.place)

def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

# Stage: 3
# Explanation: No client holds the lock, but only a timer wakes c2.
# Explanation: 13: c2's pause of 30 s ends.
