def acquire(my):
    state = {"tries": 0, "path": "owner"}
    while not create(state["path"], EPHEMERAL):
        state["tries"] += 1
        state["last"] = "attempt %d" % state["tries"]
        pause(100 * state["tries"])
    return "after %d retries" % state["tries"]

def release(my):
    delete("owner")
