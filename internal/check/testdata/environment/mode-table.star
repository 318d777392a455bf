places = 100
CONFLICTS = {"shared": ["exclusive"], "exclusive": ["shared", "exclusive"], "update": ["exclusive"]}    # bug: update

def share(my):
    return 1 if kind(my) == "shared" else 0

def kind(my):
    return my.mode or "exclusive"

def acquire(my):
    mine = kind(my)
    my.node = create(mine + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if not [n for n in names if n[-10:] < my.node[-10:] and n[:-11] in CONFLICTS[mine]]:
            return
        wait(changed)

def release(my):
    delete(my.node)
