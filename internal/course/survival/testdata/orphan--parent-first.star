# creates a directory for its queue first
def acquire(my):
    retry(ensure_path, "queue")
    my.mark = "lock-" + unique() + "-"
    retry(join, my)

def join(my):
    my.place = find(my.mark) or create("queue/" + my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children("queue"), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch("queue/" + queue[at - 1])
        if w:
            wait(w)

def release(my):
    surely(delete, "queue/" + my.place)

def find(prefix):
    sync()
    for name in children("queue"):
        if name.startswith(prefix):
            return name
