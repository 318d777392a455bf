# Right: a client that finds its own session's znode is the active one.
load("standby.star", "release")

def acquire(my):
    while not retry(create, "active", EPHEMERAL):
        change = retry(watch, "active")
        if change and change.stat.ephemeralOwner == session_id():
            break
        if change:
            wait(change)
