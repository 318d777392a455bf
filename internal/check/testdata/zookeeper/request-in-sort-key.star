"""Interactive and batch jobs queue in their own directories, oldest first."""
CLASSES = ["batch", "interactive"]

def start(my):
    for name in CLASSES:
        ensure_path(name)

def age(path):
    stat = exists(path)
    return (stat.czxid if stat else 0, path)

def acquire(my):
    kind = "interactive" if my.name == "c1" else "batch"
    my.path = kind + "/" + create(kind + "/j-", EPHEMERAL_SEQUENTIAL)
    while True:
        everyone = []
        for name in CLASSES:
            everyone += [name + "/" + n for n in sorted(children(name))]
        line = sorted(everyone, key = age)
        at = line.index(my.path)
        if at == 0:
            return
        w = watch(line[at - 1])
        if w:
            wait(w)

def release(my):
    delete(my.path)
