# creates a marker before its place, and deletes the marker first; the grader reaches its state limit on it
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    retry(create, "a-" + my.name, EPHEMERAL)
    retry(join, my)

def join(my):
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    znode = exists(my.place)
    if not znode:
        fail("its znode was deleted")
    my.fence = znode.czxid
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, "a-" + my.name)
    place = retry(find, my.mark)
    if place:
        surely(delete, place)

give_up = release

def find(prefix):
    sync()
    for name in sorted(children()):
        if name.startswith(prefix):
            return name
