# Uses attempt, but never looks for the znode.
# Stage: 5
# Feedback: progress
def acquire(my):
    tag = "n-" + unique() + "-"
    my.node = attempt(create, tag, EPHEMERAL_SEQUENTIAL)
    if my.node == LOST:
        fail("no reply")
    while True:
        line = by_number(children(), "n-")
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
