def acquire(my):
    for _ in range(257):
        create("n", EPHEMERAL_SEQUENTIAL)
    names = children()
    pause(100)
    return "%d" % len(names)
def release(my):
    pass
