"""Each client raises a flag and looks for others. After a collision, only the first by name keeps its flag up."""

def acquire(my):
    while True:
        create(my.name, EPHEMERAL)
        rivals = sorted([name for name in children() if name != my.name])
        if not rivals:
            return
        if rivals[0] < my.name:
            delete(my.name)
        lowered = watch(rivals[0])
        if lowered:
            wait(lowered)

def release(my):
    delete(my.name)     # lower the flag

def give_up(my):
    delete(my.name)
