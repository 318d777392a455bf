# A semaphore that also counts the znodes behind its own.
places = 2
def share(my):
    return 1

def acquire(my):
    my.lease_node = create("lease-", EPHEMERAL_SEQUENTIAL)
    while True:
        leases, w = watch_children()
        if len(leases) <= places:
            return
        wait(w)

def release(my):
    delete(my.lease_node)
