# Wrong: the waiters race for one znode, which loses the order of arrival.
def acquire(my):
    while not create("lock", EPHEMERAL):
        departure = watch("lock")
        if departure:
            wait(departure)

def release(my):
    delete("lock")
