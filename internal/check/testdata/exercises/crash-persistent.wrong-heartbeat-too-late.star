# Wrong: a client that crashes between its two creates leaves the lock taken.
def acquire(my):
    while not create("lock-node", PERSISTENT):
        alive = watch("alive")
        if alive:
            wait(alive)
            delete("lock-node")
        else:
            pause(100)
    create("alive", EPHEMERAL)

def release(my):
    delete("alive")
    delete("lock-node")
