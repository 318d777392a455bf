# Right: one transaction wins the election and raises the epoch.
load("controller.star", "EPOCH", "release")

def acquire(my):
    while True:
        epoch, stat = get(EPOCH, stat = True)
        elect = transaction()
        elect.create("controller", EPHEMERAL, value = my.name)
        elect.set_data(EPOCH, int(epoch) + 1, version = stat.version)
        if catch(["BadVersion", "NodeExists"], elect.commit):
            my.fence, my.version = int(epoch) + 1, stat.version + 1
            return
        change = watch("controller")
        if change:
            wait(change)
