# Wrong: a client that takes its epoch first can be elected after one with a higher epoch.
def acquire(my):
    my.fence = set("/epoch", my.name, version = -1).version
    while not create("controller", EPHEMERAL, value = my.name):
        change = watch("controller")
        if change:
            wait(change)

def release(my):
    if get("controller") == my.name:
        delete("controller")
