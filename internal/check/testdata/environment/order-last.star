def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    ahead = [n for n in retry(get_children) if n < my.node]
    if ahead:
        gone = watch(ahead[-1])     # bug: not necessarily the predecessor
        if gone:
            wait(gone)

def release(my):
    delete(my.node)
