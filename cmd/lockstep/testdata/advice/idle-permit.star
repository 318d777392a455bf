"""A semaphore whose waiters count the znodes behind their own, so that a permit stays unused."""
places = 2
def share(my):
    return 1

def acquire(my):
    my.lease_node = create("lease-", EPHEMERAL_SEQUENTIAL)
    pause(100)
    while True:
        leases, w = watch_children()
        if min(leases) == my.lease_node or len(leases) <= places:
            return
        wait(w)

def release(my):
    delete(my.lease_node)
