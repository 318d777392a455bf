# It never looks for its znode, but fails if its session has changed.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    session = session_id()
    while True:
        ahead = [n for n in sorted(children()) if n < my.place]
        if session != session_id():
            fail("its session expired")
        if not ahead:
            return
        before = watch(ahead[-1])
        if before:
            wait(before)

def release(my):
    surely(delete, my.place)
