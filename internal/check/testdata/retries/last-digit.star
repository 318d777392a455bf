"""Sorts by the last digit only, which fails once the retries have used up ten numbers."""

def acquire(my):
    while True:
        my.node = create("n-", EPHEMERAL_SEQUENTIAL)
        if min(children(), key = lambda n: n[-1:]) == my.node:
            return
        delete(my.node)
        pause(100)

def release(my):
    delete(my.node)
