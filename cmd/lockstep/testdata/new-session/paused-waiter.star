# FAIL. Like go-zookeeper's lock, it gives up if an expiry ends its wait, but never looks for its own znode.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = sorted([n for n in children() if n < my.place])
        if not ahead:
            return
        before = watch(ahead[-1])
        if before and not wait(before).type:
            fail("its session expired")

def release(my):
    delete(my.place)
