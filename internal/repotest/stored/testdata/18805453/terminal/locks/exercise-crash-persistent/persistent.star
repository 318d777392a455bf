# Called to request the lock. The client holds the lock when this returns.
def acquire(my):  # my holds this client's variables
    while not create("lock-node", EPHEMERAL):
        departure = watch("lock-node")  # false if it does not exist
        if departure:
            wait(departure)

# Called to release the lock.
def release(my):
    delete("lock-node")
