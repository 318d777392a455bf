def acquire(my):  # my holds this client's variables
    while True:
        retry(create, "lock-node", EPHEMERAL, value = my.name)
        if retry(get, "lock-node") == my.name:
            return
        departure = retry(watch, "lock-node")
        if departure:
            wait(departure)

def release(my):
    retry(delete, "lock-node")  # bug: may delete another's znode
