"""One ephemeral znode that names its owner. Waiters poll, and recognize a create whose reply was lost."""

RETRY = 500

def acquire(my):
    while True:
        attempt(create, "owner", EPHEMERAL, value = my.name)
        if retry(get, "owner") == my.name:
            return
        pause(RETRY)

def release(my):
    while retry(get, "owner") == my.name:
        attempt(delete, "owner")
