# Only the two definitions.
# Stage: 1
# Feedback: mutual exclusion
def acquire(my):
    pass

def release(my):
    pass
