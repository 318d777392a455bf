def start(my):
    create("jobs", CONTAINER)

def acquire(my):
    my.node = create("jobs/x-", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = [n for n in sorted(children("jobs")) if n < my.node]
        if not ahead:
            return
        w = watch("jobs/" + ahead[-1])
        if w:
            wait(w)

def release(my):
    delete("jobs/" + my.node)
