def acquire(my):
    state = {"backoff": {"ms": 50}}
    while not create("owner", EPHEMERAL):
        state["backoff"]["ms"] *= 2
        pause(min(state["backoff"]["ms"], 2000))

def release(my):
    delete("owner")
