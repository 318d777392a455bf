def acquire(my):
    retry(create, "/client-" + my.name, EPHEMERAL)
    while not retry(create, "owner", EPHEMERAL):
        w = retry(watch, "owner")
        if w and w.stat.ephemeralOwner == session_id():
            return
        if w:
            wait(w)

def release(my):
    retry(delete_own)

def delete_own():
    stat = exists("owner")
    if stat and stat.ephemeralOwner == session_id():
        delete("owner")
