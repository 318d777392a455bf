"""A controller election that raises the epoch in the same transaction, and recovers from a lost reply."""

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    while True:
        epoch, stat = retry(get, EPOCH, stat = True)
        my.fence = int(epoch) + 1
        my.version = stat.version + 1
        elect = transaction()
        elect.create("controller", EPHEMERAL, value = my.name)
        elect.set_data(EPOCH, my.fence, version = stat.version)
        if catch(["NodeExists", "BadVersion"], retry, elect.commit):
            return "its epoch is %d" % my.fence
        change = retry(watch, "controller")
        if change:
            if change.stat.ephemeralOwner == session_id():  # it won, but the reply was lost
                return "its epoch is %d" % my.fence
            wait(change)

# Called to release the lock.
def release(my):
    resign = transaction()
    resign.check(EPOCH, my.version)     # a successor would have changed it
    resign.delete("controller")
    catch(["BadVersion", "NoNode"], retry, resign.commit)

EPOCH = "/epoch"
