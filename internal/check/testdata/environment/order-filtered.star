"""A correct queue that reads the children in the server's order."""

def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = [n for n in children() if n < my.node]
        if not ahead:
            return
        gone = watch(ahead[0])
        if gone:
            wait(gone)

def release(my):
    delete(my.node)

give_up = release
