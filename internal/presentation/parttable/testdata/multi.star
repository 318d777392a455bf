def acquire(my):
    while True:
        t = transaction()
        t.create("owner", EPHEMERAL)
        t.set_data(my.lock, my.name)
        catch("NodeExists", retry, t.commit)
        w = retry(watch, "owner")
        if w and w.stat.ephemeralOwner == session_id():
            my.fence = w.stat.czxid
            my.version = retry(exists, my.lock).version
            return
        if w:
            wait(w)

def release(my):
    t = transaction()
    t.check(my.lock, my.version)
    t.delete("owner")
    catch(["BadVersion", "NoNode"], retry, t.commit)
