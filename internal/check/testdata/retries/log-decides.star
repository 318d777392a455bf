def is_patient(attempts):
    return len(attempts) < 6

def acquire(my):
    log = []
    while not create("owner", EPHEMERAL) and is_patient(log):
        log.append("busy")
        pause(100)

def release(my):
    delete("owner")
