def acquire(my):
    state = {"tries": 0}
    my.state = state
    while not create("owner", EPHEMERAL) and my.state["tries"] < 6:
        state["tries"] += 1
        pause(100)

def release(my):
    delete("owner")
