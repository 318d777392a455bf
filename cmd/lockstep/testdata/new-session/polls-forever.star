# An expired waiter is never first.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while sorted(children())[:1] != [my.place]:
        pause(100)

def release(my):
    surely(delete, my.place)
