"""An active/standby election that checks who owns an existing znode."""

load("standby.star", "release")

def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change:
            if change.stat.ephemeralOwner == session_id():
                return "its session owns the znode"
            wait(change)
    return "it created the znode"
