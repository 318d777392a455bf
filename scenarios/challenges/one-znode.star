def acquire(my):  # my holds this client's variables
    while not try_lock(my):
        departure = retry(watch, "lock-node")
        if departure:
            wait(departure)

def try_lock(my):
    created = attempt(create, "lock-node", EPHEMERAL, value = my.name)
    if created == LOST:
        sync()
        return get("lock-node") == my.name
    return created

def release(my):
    retry(delete, "lock-node")  # bug: may delete another client's znode
