# NEEDS FENCING, and PASS with --writes. The parent's version names the turn, and the release checks it.
def acquire(my):
    while True:
        catch("NodeExists", retry, transaction().create("owner", EPHEMERAL).set_data(my.lock, "").commit)
        my.turn = retry(exists, my.lock).version
        taken = retry(watch, "owner")   # the owner check must be the last request
        if taken and taken.stat.ephemeralOwner == session_id():
            my.fence = taken.stat.czxid
            return
        if taken:
            wait(taken)

def release(my):
    catch(["BadVersion", "NoNode"], retry, transaction().check(my.lock, my.turn).delete("owner").commit)
