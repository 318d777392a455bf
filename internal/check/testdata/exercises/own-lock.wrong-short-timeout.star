# Sets a watch, but polls as well.
# Stage: 3
# Feedback: polls
def acquire(my):
    tag = "n-" + unique() + "-"
    my.node = attempt(create, tag, EPHEMERAL_SEQUENTIAL)
    if my.node == LOST:
        found = [c for c in children() if c.startswith(tag)]
        my.node = found[0] if found else create(tag, EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        wait(watch(line[i - 1]), timeout = 250)

def release(my):
    delete(my.node)

def give_up(my):
    if my.node:
        delete(my.node)
