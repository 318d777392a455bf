def acquire(my):
    my.node = create("read-" if my.mode == "read" else "write-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        ahead = [n for n in names if n[-10:] < my.node[-10:]]
        if not [n for n in ahead if my.mode != "read" or n.startswith("write")]:
            return
        wait(changed)

def release(my):
    delete(my.node)
