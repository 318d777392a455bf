"""kazoo's Lock."""

# Port of Lock in kazoo 2.8.0, kazoo/recipe/lock.py.

in_order = True

def new_lock(my, path):
    return {"path": path, "owner": my.name, "prefix": unique() + "__lock__", "ready": False, "tried": False, "node": None}

def find_own(lock):
    own = [child for child in get_children(lock["path"]) if child.startswith(lock["prefix"])]
    return own[0] if own else None

def contend(lock):
    path = lock["path"]
    lock["ready"] = lock["ready"] or bool(ensure_path(path))
    node = find_own(lock) if lock["tried"] else None
    lock["tried"] = True
    lock["node"] = node or create(path + "/" + lock["prefix"], lock["owner"], ephemeral = True, sequence = True)
    while True:
        queue = sorted([c for c in get_children(path) if c[:-10].endswith("__lock__")], key = lambda c: c[-10:])
        if lock["node"] not in queue:
            fail(LOST)      # kazoo forces a retry
        position = queue.index(lock["node"])
        if position == 0:
            return
        listener = watch_state()
        _, _, change = watch_data(path + "/" + queue[position - 1])
        if change:
            wait(change, listener)

def unlock(lock):
    node = lock["node"] or find_own(lock)
    if node:
        delete(lock["path"] + "/" + node)
    lock["node"] = None

def start(my):
    my.mutex = new_lock(my, my.lock)

def acquire(my):
    retry(contend, my.mutex)

def release(my):
    retry(unlock, my.mutex)

def give_up(my):
    attempt(unlock, my.mutex)
