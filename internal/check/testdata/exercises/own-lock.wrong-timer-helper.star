def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        block(queue[at - 1])

def release(my):
    surely(delete, my.place)

def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

def block(name):
    w = retry(watch, name)
    wait(w, timeout = 3600000 if w else 50)

# Stage: 3
# Explanation: No client holds the lock, but only a timer wakes c2.
# Explanation: 20: c2 watches
# Explanation: 21: c2's wait times out after 0.05 s.
