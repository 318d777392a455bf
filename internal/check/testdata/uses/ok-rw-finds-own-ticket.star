# No nesting is meant; it reuses its ticket to survive a lost reply.
modes = ["read", "write"]
places = 3

def share(my):
    return 1 if my.mode == "read" else 3

def acquire(my):
    my.id = my.id or unique()
    own = sorted([n for n in children() if my.id in n])
    my.node = own[0] if own else create(my.mode + my.id + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if not [n for n in names if n[-10:] < my.node[-10:] and "write" in n + my.mode]:
            return
        wait(changed)

def release(my):
    delete(my.node)
