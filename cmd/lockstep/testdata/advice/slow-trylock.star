"""A correct queue with a deadline and a timed wait, whose search is too large with three clients."""
def seq(name):
    return int(name[-10:])

def lookup(my):
    sync()
    found = [n for n in sorted(children()) if my.guid in n]
    return found[0] if found else None

def enqueue(my, kind):
    my.guid = unique()
    my.node = None
    while my.node == None:
        r = attempt(create, kind + "-" + my.guid + "-", EPHEMERAL_SEQUENTIAL)
        my.node = retry(lookup, my) if r == LOST else r

def release(my):
    surely(delete, my.node)

def give_up(my):
    node = my.node or retry(lookup, my)
    if node:
        surely(delete, node)

def acquire(my):
    limit = deadline(20000)
    enqueue(my, "lock")
    while not limit.passed:
        q = sorted(retry(children), key = seq)
        if my.node not in q:
            return False
        if q[0] == my.node:
            return True
        w = retry(watch, q[q.index(my.node) - 1])
        if w:
            wait(w, timeout = 2000)
    return False
