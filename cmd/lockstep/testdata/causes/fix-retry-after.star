def is_mine():
    stat = retry(exists, "owner")
    return stat and stat.ephemeralOwner == session_id()

def acquire(my):
    while True:
        if attempt(create, "owner", EPHEMERAL) or is_mine():
            return
        w = retry(watch, "owner")
        if w:
            wait(w)

def release(my):
    retry(delete, "owner")
