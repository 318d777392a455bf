"""A table lock that backs off on conflict. A try that loses its connection leaves its znode."""

places = 100
modes = ["SHARED", "EXCLUSIVE"]

def share(my):
    return 1 if my.mode == "SHARED" else 0

def number(name):
    return int(name[-10:])

def lock_primitive(my):
    mode = my.mode or "EXCLUSIVE"
    node = create("LOCK-" + mode + "-", EPHEMERAL_SEQUENTIAL, value = my.query)
    for child in children():
        conflicts = mode == "EXCLUSIVE" or child.startswith("LOCK-EXCLUSIVE-")
        if conflicts and number(child) < number(node):
            delete(node)
            return None
    return node

def acquire(my):
    my.query = unique()
    for _ in range(100):
        my.node = attempt(lock_primitive, my)
        if my.node:
            return
        pause(1000)
    fail("unable to acquire the lock after 100 attempts")

def release(my):
    retry(delete, my.node)
