# FAIL. On a real library the expired holder's release runs in a new session and deletes the next holder's znode.
def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)

def release(my):
    delete("owner")
