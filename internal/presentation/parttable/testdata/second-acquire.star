def start(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)

def acquire(my):
    while True:
        first = sorted(children())[0]
        if first == my.node:
            return
        w = watch(first)
        if w:
            wait(w)

def release(my):
    delete(my.node)
