"""A persistent znode whose data names the holder, and changes by compare-and-set. A crash leaves it taken."""

def acquire(my):
    create("holder", value = "nobody")
    while True:
        holder, stat, changed = watch_data("holder")
        if holder != "nobody":
            wait(changed)
        elif catch("BadVersion", set, "holder", my.name, version = stat.version):
            return

def release(my):
    set("holder", "nobody")
