def acquire(my):
    my.state = {"tries": 0}
    boxed = [my.state]
    my.state = None
    for state in boxed:
        my.counts = state
    while not create("owner", EPHEMERAL) and max(boxed[0].values()) < 6:
        my.counts["tries"] += 1
        pause(100)

def release(my):
    delete("owner")
