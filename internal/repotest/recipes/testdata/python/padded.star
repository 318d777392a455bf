def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    number = int(my.node.rsplit("-", 1)[1])
    for n in range(number):
        w = watch(f"n-{n:010d}")
        if w: wait(w)
    if "n-{:010d}".format(number) != my.node: raise RuntimeError

def release(my):
    delete(my.node)
