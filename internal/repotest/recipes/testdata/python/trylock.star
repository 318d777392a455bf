def acquire(my):
    for _ in range(3):
        my.node = create("m", EPHEMERAL)
        if my.node is not None:
            print("%-5s has the lock" % my.name)
            return True
        pause(100)
    return False

def release(my):
    delete(my.node)
