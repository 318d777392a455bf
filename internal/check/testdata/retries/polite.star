"""Both clients withdraw when they see each other, and come back at the same moment."""

def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        if len(children()) == 1:
            return
        delete(my.node)
        pause(1000)

def release(my):
    delete(my.node)
