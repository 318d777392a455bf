# registers the client first; the real create comes second
def acquire(my):
    retry(create, "/client-" + my.name, EPHEMERAL)
    my.mark = "lock-" + unique() + "-"
    retry(go, my)
def go(my):
    my.place = find(my.mark) or create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place: return
        w = watch(queue[queue.index(my.place) - 1])
        if w: wait(w)
def release(my):
    surely(delete, my.place)
def find(prefix):
    sync()
    for name in children():
        if name.startswith(prefix): return name
