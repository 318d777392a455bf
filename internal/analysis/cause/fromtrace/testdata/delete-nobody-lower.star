# Model-written and model-labelled: enters although the listing lacks its znode
def number(name):
    return int(name[-10:])

def line():
    return sorted(retry(children), key = number)

def mine(my):
    retry(sync)
    return [n for n in line() if my.id in n]

def join(my, kind):
    my.id = unique()
    while True:
        node = attempt(create, kind + my.id + "-", EPHEMERAL_SEQUENTIAL)
        if node:
            return node
        found = mine(my)
        if found:
            return found[0]

def acquire(my):
    my.node = join(my, "m-")
    while True:
        lower = [n for n in line() if number(n) < number(my.node)]
        if not lower:
            return
        w = retry(watch, lower[-1])
        if w:
            wait(w)

def release(my):
    retry(delete, my.node)

def give_up(my):
    for n in mine(my):
        retry(delete, n)
