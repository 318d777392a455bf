"""Hadoop's active/standby elector."""

# Port of org.apache.hadoop.ha.ActiveStandbyElector in apache/hadoop at 00e37c8.
# Missing operation: a recipe cannot open a second session. Where Hadoop rejoins with one, this acquire fails.

LOCK = "ActiveStandbyElectorLock"
CRUMB = "ActiveBreadCrumb"

def become_active(my):
    _, old = retry(get, CRUMB, stat = True)     # Hadoop fences the node that the data names
    if old:
        written = catch("BadVersion", retry, set, CRUMB, my.name, old.version)
    else:
        written = retry(create, CRUMB, PERSISTENT, value = my.name)
    if not written:
        fail("cannot write the breadcrumb")

def owns_lock():
    """Monitors the lock znode until it is deleted or turns out to be ours."""
    while True:
        node = retry(watch, LOCK)
        if not node:
            return False
        if node.stat.ephemeralOwner == session_id():
            return True
        if wait(node, watch_state(RECONNECTED)).type == "DELETED":
            return False

def acquire(my):
    while True:
        created = retry(create, LOCK, EPHEMERAL, value = my.name)
        if created:
            become_active(my)
        if owns_lock():
            break
    if not created:
        become_active(my)

def holds(my):
    return state() == CONNECTED

def release(my):
    data, stat = attempt(get, CRUMB, stat = True) or (None, None)
    if data == my.name:
        catch("BadVersion", retry, delete, CRUMB, stat.version)
    stop()

def give_up(my):
    stop()
