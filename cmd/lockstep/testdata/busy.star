# A busy loop that ends, because the znode is ephemeral.
def acquire(my):
    while not create("lock-node", EPHEMERAL):
        pass
def release(my):
    delete("lock-node")
