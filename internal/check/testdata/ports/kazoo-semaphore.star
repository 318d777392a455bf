"""kazoo's Semaphore."""

# Port of Semaphore in kazoo 2.8.0, kazoo/recipe/lock.py.

load("kazoo-lock.star", "contend", "new_lock", "unlock")

places = 2

def share(my):
    return 1

def start(my):
    my.node = unique()

def prepare(my):
    existed = ensure_path(my.lock) == True
    my.ready = True
    if not existed:
        set(my.lock, places)
        return
    limit = get(my.lock)
    if limit.isdigit() and int(limit) != places:
        fail("the clients disagree on the number of leases")

def await_lease(my):
    while True:
        holders, change = watch_children()
        if len(holders) < places:
            create(my.node, my.name, ephemeral = True)
        if exists(my.node):
            return True
        wait(change)

def enter(my):
    if not my.ready:
        prepare(my)
    if exists(my.node):
        return True
    my.mutex = new_lock(my, my.lock + "-__lock__")
    retry(contend, my.mutex)
    result = attempt(await_lease, my)
    retry(unlock, my.mutex)
    return result

def acquire(my):
    retry(enter, my)

def release(my):
    retry(delete, my.node)

def give_up(my):
    if my.mutex:
        retry(unlock, my.mutex)
    attempt(delete, my.node)
