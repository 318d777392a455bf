"""A controller election that raises the epoch in the same transaction."""

load("controller.star", "EPOCH", "release")

def acquire(my):
    while True:
        epoch, stat = get(EPOCH, stat = True)
        my.fence = int(epoch) + 1
        my.version = stat.version + 1
        elect = transaction()
        elect.create("controller", EPHEMERAL, value = my.name)
        elect.set_data(EPOCH, my.fence, version = stat.version)
        if catch(["NodeExists", "BadVersion"], elect.commit):
            return "its epoch is %d" % my.fence
        change = watch("controller")
        if change:
            wait(change)
