# Watches the whole queue.
# Stage: 3
# Feedback: wakes more than one waiter
def acquire(my):
    tag = "n-" + unique() + "-"
    my.node = attempt(create, tag, EPHEMERAL_SEQUENTIAL)
    if my.node == LOST:
        found = [c for c in children() if c.startswith(tag)]
        my.node = found[0] if found else create(tag, EPHEMERAL_SEQUENTIAL)
    while True:
        names, w = watch_children()
        line = by_number(names, "n-")
        i = line.index(my.node)
        if i == 0:
            return
        wait(w)

def release(my):
    delete(my.node)

def give_up(my):
    if my.node:
        delete(my.node)
