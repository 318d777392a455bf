# Recognizes its znode by the name of its client, which a restart keeps.
def acquire(my):
    join(my)
    turn(my)
    my.fence = int(my.node[-10:])

def join(my):
    my.tag = "lock-" + my.name + "-"
    my.node = find(my)
    while not my.node:
        my.node = attempt(create, my.tag, EPHEMERAL_SEQUENTIAL) or find(my)

def find(my):
    retry(sync)
    for c in retry(children):
        if c.startswith(my.tag):
            return c

def turn(my):
    while True:
        q = by_number(retry(children), "lock-")
        i = q.index(my.node)
        if i == 0:
            return
        w = retry(watch, q[i - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, my.node)

def give_up(my):
    n = find(my)
    if n:
        surely(delete, n)
