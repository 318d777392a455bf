# My fair lock

def search(mark):
    retry(sync)
    for z in retry(children):
        if z.startswith(mark):
            return z
    return None

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.ticket = attempt(create(my.mark, EPHEMERAL_SEQUENTIAL))
    if my.ticket == LOST:
        my.ticket = search(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "lock-")
        pos = line.index(my.ticket)
        if pos == 0:
            return
        w = watch(line[pos - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, my.ticket)

def give_up(my):
    leftover = search(my.mark)
    if leftover:
        surely(delete, leftover)
