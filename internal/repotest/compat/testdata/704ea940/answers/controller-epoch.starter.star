EPOCH = "/epoch"

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    while not create("controller", EPHEMERAL, value = my.name):
        change = watch("controller")
        if change:
            wait(change)
    while True:
        epoch, stat = get(EPOCH, stat = True)
        my.fence = int(epoch) + 1
        my.version = stat.version + 1
        if catch("BadVersion", set, EPOCH, my.fence, version = stat.version):
            return "its epoch is %d" % my.fence

# Called to release the lock.
def release(my):
    resign = transaction()
    resign.check(EPOCH, my.version)  # a successor would have changed it
    resign.delete("controller")
    catch(["BadVersion", "NoNode"], resign.commit)
