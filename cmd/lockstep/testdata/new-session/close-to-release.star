# NEEDS FENCING. Closing a session deletes only that session's znodes.
def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)

def release(my):
    stop()
