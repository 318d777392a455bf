def acquire(my):
    left = 9
    while left > 0 and not create("mutex", EPHEMERAL):
        left -= 1
        pause(100)

def release(my):
    delete("mutex")
