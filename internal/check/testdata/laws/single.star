"""One ephemeral znode, which every waiter watches."""

def acquire(my):
    while not create("owner", EPHEMERAL):
        gone = watch("owner")
        if gone:
            wait(gone)

def release(my):
    delete("owner")
