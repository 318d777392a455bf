# FAIL. The session can change between the comparison and the delete.
def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)

def release(my):
    stat = exists("owner")
    if stat and stat.ephemeralOwner == session_id():
        delete("owner")
