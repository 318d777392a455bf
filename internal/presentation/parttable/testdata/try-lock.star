# Fails instead of waiting.
def acquire(my):
    if not create("owner", EPHEMERAL):
        fail("busy")

def release(my):
    delete("owner")
