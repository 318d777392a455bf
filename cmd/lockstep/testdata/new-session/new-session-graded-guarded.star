# FAIL. An expired waiter enters without a znode.
def mine(my):
    retry(sync)
    return [n for n in retry(children) if n.startswith(my.mark)]

def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = None
    while not my.place:
        my.place = attempt(create, my.mark, EPHEMERAL_SEQUENTIAL) or (mine(my) + [None])[0]
    my.fence = (retry(exists, my.place) or fail("its znode is gone")).czxid
    while True:
        ahead = [n for n in by_number(retry(children), "lock-") if n[-10:] < my.place[-10:]]
        if not ahead:
            return
        before = retry(watch, ahead[-1])
        if before:
            wait(before)

def release(my):
    surely(delete, my.place)

def give_up(my):
    for n in mine(my):
        surely(delete, n)
