# Not reentrant; it recognizes its own znode only to survive a lost reply.
def acquire(my):
    while not retry(create, "m", EPHEMERAL):
        w = retry(watch, "m")
        if w and w.stat.ephemeralOwner == session_id():
            return
        if w:
            wait(w)

def release(my):
    delete("m")
