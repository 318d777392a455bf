# Like kazoo, it queues again if its znode is gone.
def acquire(my):
    my.place = None
    while True:
        queue = sorted(children())
        if my.place not in queue:
            my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
            continue
        if queue[0] == my.place:
            my.fence = int(my.place[-10:])
            return
        before = watch(queue[queue.index(my.place) - 1])
        if before:
            wait(before)

def release(my):
    surely(delete, my.place)
