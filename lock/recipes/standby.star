"""An active/standby election that retries after a connection loss."""

faulty = True

def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change:
            wait(change)
    return "it created the znode"

def release(my):
    retry(resign)

def resign():
    stat = exists("active")
    if stat and stat.ephemeralOwner == session_id():
        delete("active")
