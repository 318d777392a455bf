"""A number above a threshold skips the queue."""

LIMIT = 12

def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        if min(children()) == my.node or int(my.node[-10:]) > LIMIT:
            return
        delete(my.node)
        pause(100)

def release(my):
    delete(my.node)
