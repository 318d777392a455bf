# Keeps its queue below a child of the lock.
def acquire(my):
    retry(ensure_path, "q")
    my.mark = "lock-" + unique() + "-"
    my.place = attempt(create, "q/" + my.mark, EPHEMERAL_SEQUENTIAL)
    if my.place == LOST:
        my.place = find(my.mark) or create("q/" + my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children("q"), "lock-")
        at = queue.index(my.place)
        if at == 0:
            break
        gone = watch("q/" + queue[at - 1])
        if gone:
            wait(gone)
    my.fence = int(my.place[-10:])

def find(mark):
    retry(sync)
    for name in retry(children, "q"):
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, "q/" + my.place)

def give_up(my):
    place = find(my.mark)
    if place:
        surely(delete, "q/" + place)

# Depends on the parent
