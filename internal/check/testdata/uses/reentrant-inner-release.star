# The inner release deletes the znode.
def acquire(my):
    my.depth = (my.depth or 0) + 1
    while my.depth == 1 and not create("m", EPHEMERAL):
        w = watch("m")
        if w:
            wait(w)

def release(my):
    my.depth -= 1
    if my.depth <= 1:
        delete("m")
