# creates a marker and its place in one transaction
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    retry(join, my)

def enqueue(my):
    t = transaction()
    t.create("/a-" + my.mark, EPHEMERAL)
    t.create(my.mark, EPHEMERAL_SEQUENTIAL)
    return t.commit()[1]

def join(my):
    my.place = find(my.mark) or enqueue(my)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, "/a-" + my.mark)
    surely(delete, my.place)

def find(prefix):
    sync()
    for name in children():
        if name.startswith(prefix):
            return name
