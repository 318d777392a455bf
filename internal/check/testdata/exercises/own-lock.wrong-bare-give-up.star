# Assumes in give_up that create has returned.
# Stage: 5
# Explanation: c1 creates q-c1#1-0. c1 loses its connection. The reply to c1 is lost.
def mine(me):
    for n in retry(children):
        if me.id in n:
            return n
    return None

def ahead(me):
    return sorted([n for n in children() if int(n[-10:]) < int(me.znode[-10:])], key = lambda n: n[-10:])

def acquire(me):
    me.id = unique()
    me.znode = create("q-%s-" % me.id, EPHEMERAL_SEQUENTIAL)
    others = ahead(me)
    while others:
        w = watch(others[-1])
        if w:
            wait(w)
        others = ahead(me)

def release(me):
    delete(me.znode)

def give_up(me):
    delete(me.znode)
