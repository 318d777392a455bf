# Wrong: the znode that it deletes after a lost reply may be the active client's.
load("standby.star", "release")

def acquire(my):
    while True:
        created = attempt(create, "active", EPHEMERAL)
        if created:
            return
        if created == LOST:
            retry(delete, "active")
            continue
        change = retry(watch, "active")
        if change:
            wait(change)
