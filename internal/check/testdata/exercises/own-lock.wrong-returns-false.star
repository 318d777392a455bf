def acquire(my):
    create("l", EPHEMERAL)
    return False
def release(my):
    pass

# Explanation: 1: c1's acquire fails: acquire returned False.
