load("herd.star", "release", enter = "acquire")

def acquire(my):
    if not my.held:     # bug: release does not clear the flag
        enter(my)
    my.held = True
