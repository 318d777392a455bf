# The downgrade queues behind a waiting writer and does not wait.
modes = ["read", "write"]
places = 3

def share(my):
    return 1 if my.mode == "read" else 3

def start(my):
    my.nodes = {}

def kind(my):
    return "write" if my.mode == "write" or my.mode != "read" else "read"

def acquire(my):
    writing = "write" in my.nodes
    node = create(kind(my) + "-", EPHEMERAL_SEQUENTIAL)
    my.nodes[kind(my)] = node
    while not writing:
        names, changed = watch_children()
        ahead = [n for n in names if n[-10:] < node[-10:]]
        if not [n for n in ahead if kind(my) == "write" or n.startswith("write")]:
            return
        wait(changed)

def release(my):
    delete(my.nodes.pop(kind(my)))
