# A read/write lock without places and share.
modes = ["read", "write"]

def num(n):
    return int(n.split("-")[-1])

def acquire(my):
    my.node = create(my.mode + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        kids = sorted(children(), key = num)
        if my.mode == "read":
            blockers = [k for k in kids if k.startswith("write-") and num(k) < num(my.node)]
        else:
            blockers = kids[:kids.index(my.node)]
        if len(blockers) == 0:
            return
        w = watch(blockers[-1])
        if w:
            wait(w)

def release(my):
    delete(my.node)
