def acquire(my):
    # ephemeral = goes away together with my session
    while not create("lock-node", EPHEMERAL):
        gone = watch("lock-node")
        if gone:
            wait(gone)

def release(my):
    delete("lock_node")
