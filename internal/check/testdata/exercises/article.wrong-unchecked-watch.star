# Wrong: fixes two bugs, but still waits for a znode that is already deleted.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())
        at = queue.index(my.place)
        if at == 0:
            return
        wait(watch(queue[at - 1]))

def release(my):
    delete(my.place)

give_up = release
