# Writers have no token.
modes = ["read", "write"]
places = 3

def share(my):
    return 1 if my.mode == "read" else 3

def acquire(my):
    my.node = create(my.mode + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if not [n for n in names if n[-10:] < my.node[-10:] and "write" in n + my.mode]:
            return
        wait(changed)

def release(my):
    delete(my.node)
