# FAIL. On a real library an expired waiter lists again in a new session, sees nobody ahead, and enters without a znode.
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = [n for n in sorted(children()) if n < my.place]
        if not ahead:
            return
        before = watch(ahead[-1])
        if before:
            wait(before)

def release(my):
    delete(my.place)
