# Wrong: a delete that is repeated after a lost reply removes the successor's znode.
def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change and change.stat.ephemeralOwner == session_id():
            break
        if change:
            wait(change)

def release(my):
    retry(delete, "active")
