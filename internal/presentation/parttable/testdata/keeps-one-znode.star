# Creates one znode for each session, and then takes the lock by writing that znode's name into the parent.
def acquire(my):
    me = "/client-%d" % session_id()
    if not retry(exists, me):
        retry(create, me, EPHEMERAL)
    while True:
        owner, stat = retry(get, my.lock, stat = True)
        if owner == me:
            my.fence = stat.version
            return
        if owner and retry(exists, owner):
            pause(500)
        else:
            catch("BadVersion", attempt, set, my.lock, me, version = stat.version)

def release(my):
    retry(set, my.lock, "", version = -1)
