def acquire(my):  # my holds this client's variables
    while not create("lock-node", PERSISTENT):  # bug: outlives a crash
        departure = watch("lock-node")  # false if it does not exist
        if departure:
            wait(departure)

def release(my):
    delete("lock-node")
