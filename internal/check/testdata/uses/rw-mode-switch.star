# The prefix of the first acquire is cached, so a reader that later writes queues as a reader.
modes = ["read", "write"]
places = 3

def share(my):
    return 1 if my.mode == "read" else 3

def acquire(my):
    my.prefix = my.prefix or my.mode + "-"
    my.node = create(my.prefix, EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        ahead = [n for n in names if n[-10:] < my.node[-10:]]
        if not [n for n in ahead if my.mode == "write" or n.startswith("write")]:
            return
        wait(changed)

def release(my):
    delete(my.node)
