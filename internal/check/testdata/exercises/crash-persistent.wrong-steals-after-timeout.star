# Wrong: a waiter cannot tell a slow holder from a crashed one.
def acquire(my):
    while not create("lock-node", PERSISTENT):
        departure = watch("lock-node")
        if departure and not wait(departure, timeout = 30000):
            delete("lock-node")

def release(my):
    delete("lock-node")
