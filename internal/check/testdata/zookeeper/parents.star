"""The last client to leave deletes the parents."""

def acquire(my):
    while not create("a/b/lock", EPHEMERAL, parents = True):
        change = watch("a/b/lock")
        if change:
            wait(change)

def release(my):
    for name in ["a/b/lock", "a/b", "a"]:
        catch("NotEmpty", delete, name)
