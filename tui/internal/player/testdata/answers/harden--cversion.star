in_order = True

def find(mark):
    retry(sync)
    for name in retry(children):
        if name.startswith(mark):
            return name

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        w = watch(queue[at - 1])
        if w:
            wait(w)
    st = exists(my.place)
    if not st:
        fail("lost my node")
    my.fence = st.cversion   # creation id, grows with every node

def release(my):
    surely(delete, my.place)

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, place)
