# In its new session, the client is CONNECTED again.
def acquire(my):
    while not create("owner", EPHEMERAL):
        taken = watch("owner")
        if taken:
            wait(taken)

def release(my):
    while state() != CONNECTED:
        wait(watch_state())
    retry(delete, "owner", version = 0)
