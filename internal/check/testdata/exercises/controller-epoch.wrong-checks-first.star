# Wrong: the client can be deposed between the check and its read of the epoch.
load("controller.star", "EPOCH", "release")

def acquire(my):
    while True:
        while not create("controller", EPHEMERAL, value = my.name):
            change = watch("controller")
            if change:
                wait(change)
        while get("controller") == my.name:
            epoch, stat = get(EPOCH, stat = True)
            my.fence, my.version = int(epoch) + 1, stat.version + 1
            if catch("BadVersion", set, EPOCH, my.fence, version = stat.version):
                return
