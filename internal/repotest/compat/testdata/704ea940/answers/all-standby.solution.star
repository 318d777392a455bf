"""An active/standby election that checks who owns an existing znode."""

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change:
            if change.stat.ephemeralOwner == session_id():
                return "its session owns the znode"
            wait(change)
    return "it created the znode"

# Called to release the lock.
def release(my):
    retry(resign)

def resign():
    stat = exists("active")
    if stat and stat.ephemeralOwner == session_id():
        delete("active")
