def acquire(my):
    if not hasattr(my, "depth"):
        my.depth = 0
    if my.depth == 0:
        while create("m", EPHEMERAL) is None:
            pause(10)
    my.depth += 1

def release(my):
    my.depth = getattr(my, "depth", 1) - 1
    if not my.depth:
        delete("m")
