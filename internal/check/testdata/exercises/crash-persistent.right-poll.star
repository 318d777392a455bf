# Feedback: polls

def acquire(my):
    while not create("mutex", EPHEMERAL):
        pause(100)

def release(my):
    delete("mutex")
