# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change:
            wait(change)
    return "it created the znode"

# Called to release the lock.
def release(my):
    retry(resign)

def resign():
    stat = exists("active")
    if stat and stat.ephemeralOwner == session_id():
        delete("active")
