def acquire(my):
    my.log = []
    seen = my.log
    while not create("owner", EPHEMERAL) and len(seen) < 6:
        my.log.append("busy")
        pause(100)

def release(my):
    delete("owner")
