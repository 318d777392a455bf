# A lock in one znode that checks the owner before it deletes the znode.
def is_mine():
    st = exists("lock")
    return st != None and st.ephemeralOwner == session_id()

def acquire(my):
    while True:
        attempt(create, "lock", EPHEMERAL)
        w = retry(watch, "lock")
        if w:
            if w.stat.ephemeralOwner == session_id():
                return True
            wait(w)

def unlock():
    sync()
    if is_mine():
        delete("lock")

def release(my):
    retry(unlock)

def give_up(my):
    retry(unlock)
