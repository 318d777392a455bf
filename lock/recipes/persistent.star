"""One persistent znode: the client that creates it holds the lock."""

def acquire(my):
    while not create("lock-node", PERSISTENT):     # never deleted if the holder crashes
        departure = watch("lock-node")
        if departure:                           # false if the znode is already deleted
            wait(departure)
    return "it created the znode"

def release(my):
    if not delete("lock-node"):
        fail("lock is not held")
