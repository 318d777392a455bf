# Fails with no fault at all in a second round.
def acquire(my):
    while not my.held:
        my.held = create("m", EPHEMERAL)
        if not my.held:
            pause(200)

def release(my):
    delete("m")
