# Recognizes its znode by its data, which the operator's write leaves unchanged.
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, "lock-", EPHEMERAL_SEQUENTIAL, value = my.mark)
    if my.place == LOST:
        my.place = find(my.mark) or create("lock-", EPHEMERAL_SEQUENTIAL, value = my.mark)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch(queue[at - 1])
        if gone:
            wait(gone)
    my.fence = int(my.place[-10:])

def find(mark):
    retry(sync)
    for name in retry(children):
        if retry(get, name) == mark:
            return name

def release(my):
    give_up(my)

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, place)

# Depends on the parent
