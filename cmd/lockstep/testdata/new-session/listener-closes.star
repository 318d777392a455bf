# It closes the client at the expiry, so no request reaches a new session.
def listen():
    wait(watch_state(LOST))
    stop()

def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)
    background(listen)

def release(my):
    delete("owner")
