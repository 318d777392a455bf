"""The parent is never removed."""

PATH = "resource"

def ensure_path(my):
    create(PATH, PERSISTENT)
    my.assured_path = True

def acquire(my):
    if not my.assured_path:
        ensure_path(my)
    my.node = create(PATH + "/__lock__", EPHEMERAL_SEQUENTIAL)
    while True:
        ahead = [c for c in children(PATH) if c < my.node]
        if not ahead:
            return
        wake_event = watch(PATH + "/" + max(ahead))
        if wake_event:
            wait(wake_event)

def release(my):
    delete(PATH + "/" + my.node)
