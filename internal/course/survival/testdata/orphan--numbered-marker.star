# with one client, nothing shows which of its two sequential znodes is the lock's
def acquire(my):
    my.id = unique() + "-"
    retry(join, my)

def join(my):
    my.marker = find("a-" + my.id) or create("a-" + my.id, EPHEMERAL_SEQUENTIAL)
    my.place = find("lock-" + my.id) or create("lock-" + my.id, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, my.marker)
    surely(delete, my.place)

def find(prefix):
    sync()
    for name in children():
        if name.startswith(prefix):
            return name
