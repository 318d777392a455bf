def mine(mark):
    retry(sync)
    hits = [n for n in retry(children) if n.startswith(mark)]
    return hits[0] if hits else None

def acquire(my):
    # step 1: take a number
    my.mark = "lock-%s-" % unique()
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = mine(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)

    # step 2: wait for my turn
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
    if w: wait(w)

def release(my):
    surely(delete, my.place)

def give_up(my):
    node = mine(my.mark)
    if node: surely(delete, node)
