"""One ephemeral znode that all clients watch: a release wakes every waiter."""

def acquire(my):
    while not create("lock-node", EPHEMERAL):      # deleted when the session expires
        departure = watch("lock-node")          # sends exists
        if departure:                           # false if the znode is already deleted
            wait(departure)
    return "it created the znode"

def release(my):
    if not delete("lock-node"):
        fail("lock is not held")
