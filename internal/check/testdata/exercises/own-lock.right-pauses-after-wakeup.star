# Slow, but sends no request that a notification has not caused.
def mine(me):
    for n in retry(children):
        if me.id in n:
            return n
    return None

def ahead(me):
    return sorted([n for n in children() if int(n[-10:]) < int(me.znode[-10:])], key = lambda n: n[-10:])

def acquire(me):
    me.id = unique()
    me.znode = attempt(create, "q-%s-" % me.id, EPHEMERAL_SEQUENTIAL)
    while me.znode == LOST:
        me.znode = mine(me) or attempt(create, "q-%s-" % me.id, EPHEMERAL_SEQUENTIAL)
    others = ahead(me)
    while others:
        w = watch(others[-1])
        if w:
            wait(w)
            pause(600)
        others = ahead(me)

def release(me):
    delete(me.znode)

def give_up(me):
    z = mine(me)
    if z != None:
        surely(delete, z)

# On an ensemble: lag.read
