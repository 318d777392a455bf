# Sorts names that begin with unique().
# Stage: 1
# Feedback: mutual exclusion
# Explanation: c1 lists the children: n-c2#1-0, n-c1#1-1. c1 acquires the lock.
def acquire(my):
    tag = "n-" + unique() + "-"
    my.node = attempt(create, tag, EPHEMERAL_SEQUENTIAL)
    if my.node == LOST:
        found = [c for c in children() if c.startswith(tag)]
        my.node = found[0] if found else create(tag, EPHEMERAL_SEQUENTIAL)
    while True:
        line = sorted(children())
        i = line.index(my.node)
        if i == 0:
            return
        w = watch(line[i - 1])
        if w:
            wait(w)

def release(my):
    delete(my.node)

def give_up(my):
    if my.node:
        delete(my.node)
