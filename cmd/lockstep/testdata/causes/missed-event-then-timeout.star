def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while min(children()) != my.node:
        _, changed = watch_children()
        if not wait(changed, timeout=60000):
            return False

def release(my):
    delete(my.node)
