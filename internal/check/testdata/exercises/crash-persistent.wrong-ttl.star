# Feedback: mutual exclusion

"""One persistent znode: the client that creates it holds the lock."""

def acquire(my):
    while not create("lock-node", ttl = 30000):
        departure = watch("lock-node")
        if departure:                           # false if the znode is already deleted
            wait(departure)
    return "it created the znode"

def release(my):
    delete("lock-node")
