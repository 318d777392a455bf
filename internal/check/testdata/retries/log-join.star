def acquire(my):
    log = []
    while not create("owner", EPHEMERAL):
        log.append(len(log))
        pause(100)
    return ", ".join(log)

def release(my):
    delete("owner")
