# Lets a lost reply fail the acquire, and finds its znode afterwards.
def acquire(my):
    my.tag = "n-" + unique() + "-"
    my.node = create(my.tag, EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        w = watch(line[i - 1])
        if w:
            wait(w)

def release(my):
    give_up(my)

def give_up(my):
    for c in retry(children):
        if c.startswith(my.tag):
            surely(delete, c)

# On an ensemble: lag.read
