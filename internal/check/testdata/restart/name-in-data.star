# Recognizes its znode by its data, which is the name of its client. After a restart, it fails before there are two holders.
def acquire(my):
    my.node = find(my)
    while not my.node:
        my.node = attempt(create, "lock-", EPHEMERAL_SEQUENTIAL, value = my.name) or find(my)
    while True:
        q = by_number(retry(children), "lock-")
        i = q.index(my.node)
        if i == 0:
            break
        w = retry(watch, q[i - 1])
        if w:
            wait(w)
    my.fence = retry(exists, my.node).czxid

def find(my):
    retry(sync)
    for c in retry(children):
        if retry(get, c) == my.name:
            return c

def release(my):
    surely(delete, my.node)

def give_up(my):
    n = find(my)
    if n:
        surely(delete, n)
