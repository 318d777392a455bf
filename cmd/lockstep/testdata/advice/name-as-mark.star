"""A queue that marks a znode with the name of its client, which a restart reuses."""
def number(name):
    return int(name[-10:])

def line():
    return sorted(retry(children), key = number)

def mine(my):
    retry(sync)
    return [n for n in line() if n.startswith("m-" + my.id + "-")]

def join(my, kind):
    my.id = my.name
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
        names = line()
        if my.node not in names:
            my.node = join(my, "m-")
            continue
        i = names.index(my.node)
        if i == 0:
            return
        w = retry(watch, names[i - 1])
        if w:
            wait(w)

def release(my):
    retry(delete, my.node)

def give_up(my):
    for n in mine(my):
        retry(delete, n)
