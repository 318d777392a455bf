"""The oldest znode wins, by its czxid, which is also the fencing token."""

def acquire(my):
    my.node = unique()
    while True:
        create(my.node, EPHEMERAL)
        my.fence = exists(my.node).czxid
        stats = [exists(name) for name in children()]
        if all([stat.czxid >= my.fence for stat in stats if stat]):
            return
        delete(my.node)
        pause(250)

def release(my):
    delete(my.node)
