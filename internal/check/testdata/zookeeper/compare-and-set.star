"""A lock that stores the holder's session in a persistent znode."""

def acquire(my):
    while True:
        holder, stat, change = retry(watch_data, my.lock)
        if holder == str(session_id()):
            my.version = stat.version
            return
        if holder:
            wait(change)
        else:
            catch("BadVersion", attempt, set, my.lock, session_id(), version = stat.version)

def release(my):
    catch("BadVersion", retry, set, my.lock, "", version = my.version)
