# A retried create leaves an orphan that takes a permit.
places = 2

def share(my):
    return 1

def acquire(my):
    my.node = retry(create, "t-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = retry(watch_children)
        if my.node in sorted(names)[:places]:
            return
        wait(changed)

def release(my):
    retry(delete, my.node)
