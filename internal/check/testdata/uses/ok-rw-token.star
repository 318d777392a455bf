# Correct read/write lock with a token.
modes = ["read", "write"]
places = 3

def share(my):
    return 1 if my.mode == "read" else 3

def acquire(my):
    my.node = create(my.mode + "-", EPHEMERAL_SEQUENTIAL)
    my.fence = int(my.node[-10:])
    while True:
        names, changed = watch_children()
        ahead = [n for n in names if n[-10:] < my.node[-10:]]
        if not [n for n in ahead if my.mode == "write" or n.startswith("write")]:
            return
        wait(changed)

def release(my):
    delete(my.node)
