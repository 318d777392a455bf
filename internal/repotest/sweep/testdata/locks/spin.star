"""Retries without pausing."""

def acquire(my):
    while not create("mutex", EPHEMERAL):
        pass
    return "it created the znode"

def release(my):
    delete("mutex")
