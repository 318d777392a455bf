# If the reply to its delete is lost, give_up assumes that the last znode is still its own.
# Stage: 5
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = None
    while not my.place:
        my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or find(my.mark)
    while True:
        queue = by_number(retry(children), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = retry(watch, queue[at - 1])
        if w:
            wait(w)

def find(mark):
    retry(sync)
    for name in retry(children):
        if name.startswith(mark):
            return name

def release(my):
    surely(delete, my.place)

def give_up(my):
    if attempt(delete, my.place) == LOST:
        for name in by_number(children(), "lock-")[-1:]:
            delete(name)
