def acquire(my):
    state = {"tries": 0}
    is_patient = lambda key: state[key] < 6
    while not create("owner", EPHEMERAL) and is_patient("tries"):
        state["tries"] += 1
        pause(100)

def release(my):
    delete("owner")
