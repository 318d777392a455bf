# A correct lock that cleans up after a timeout.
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
    if my.depth:
        my.depth += 1
        return
    my.node = join(my, "m-")
    while True:
        names = line()
        if my.node not in names:
            my.node = join(my, "m-")
            continue
        i = names.index(my.node)
        if i == 0:
            my.depth = 1
            return
        w = retry(watch, names[i - 1])
        if w:
            wait(w)

def release(my):
    my.depth -= 1
    if my.depth == 0:
        retry(delete, my.node)

def give_up(my):
    for n in mine(my):
        retry(delete, n)
