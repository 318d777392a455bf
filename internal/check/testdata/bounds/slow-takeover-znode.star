"""A waiter enters if the lock is still taken after a minute."""

def acquire(my):
    my.created = create("owner", EPHEMERAL)
    if not my.created:
        pause(60000)
        my.created = create("owner", EPHEMERAL)

def release(my):
    if my.created:
        delete("owner")
