def acquire(my):
    log = []
    while not create("owner", EPHEMERAL):
        log.append("attempt %d failed" % (len(log) + 1))
        pause(100 * len(log))
    return ", ".join(log)

def release(my):
    delete("owner")
