# Wrong: the request may have been lost, or refused, so two clients become active.
load("standby.star", "release")

def acquire(my):
    while True:
        created = attempt(create, "active", EPHEMERAL)
        if created or created == LOST:
            return
        change = retry(watch, "active")
        if change:
            wait(change)
