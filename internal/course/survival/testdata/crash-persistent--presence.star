# registers the client beside the lock's one znode
def acquire(my):
    create("a-" + my.name, EPHEMERAL)
    while not create("owner", EPHEMERAL):
        w = watch("owner")
        if w:
            wait(w)

def release(my):
    delete("owner")
