"""A waiter retries after a connection loss and queues behind its own znode."""

def digit_from(path):
    return int(path[-10:])

def create_lock_path(my):
    my.lock_path = create("ex", EPHEMERAL_SEQUENTIAL)

def lower_lock_names(my):
    return [c for c in sorted(children(), key = digit_from) if digit_from(c) < digit_from(my.lock_path)]

def block_until_deleted(path):
    watcher = watch(path)
    while watcher:
        wait(watcher)
        watcher = watch(path)

def acquire(my):
    create_lock_path(my)
    for path in reversed(lower_lock_names(my)):
        block_until_deleted(path)

def release(my):
    retry(delete, my.lock_path)
