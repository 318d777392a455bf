# Feedback: mutual exclusion

places = 1000

def share(my):
    return 1

def acquire(my):
    pass

def release(my):
    pass
