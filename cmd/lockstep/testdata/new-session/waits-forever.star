# An expired waiter is never first.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if names and min(names) == my.place:
            return
        wait(changed)

def release(my):
    surely(delete, my.place)
