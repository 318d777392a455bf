def acquire(my):
    while True:
        create("log-", EPHEMERAL_SEQUENTIAL)
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        if len([n for n in sorted(children()) if n.startswith("n-")]) == 1:
            return
        delete(my.node)
        for n in sorted(children()):
            if n.startswith("n-"):
                w = watch(n)
                if w:
                    wait(w)
def release(my):
    delete(my.node)
