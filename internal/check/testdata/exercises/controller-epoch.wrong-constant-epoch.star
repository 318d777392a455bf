# Wrong: the account rejects no client, so a deposed controller overwrites an update.
def acquire(my):
    while not create("controller", EPHEMERAL, value = my.name):
        change = watch("controller")
        if change:
            wait(change)
    my.fence = 1

def release(my):
    if get("controller") == my.name:
        delete("controller")
