# Lists once, and waits for each earlier znode from the nearest to the first.
def acquire(my):
    tag = "n-" + unique() + "-"
    my.node = attempt(create, tag, EPHEMERAL_SEQUENTIAL)
    if my.node == LOST:
        found = [c for c in children() if c.startswith(tag)]
        my.node = found[0] if found else create(tag, EPHEMERAL_SEQUENTIAL)
    line = by_number(children(), "n-")
    for other in reversed(line[:line.index(my.node)]):
        gone = watch(other)
        if gone:
            wait(gone)

def release(my):
    delete(my.node)

def give_up(my):
    if my.node:
        delete(my.node)

# On an ensemble: lag.read
