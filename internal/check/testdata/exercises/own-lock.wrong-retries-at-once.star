# Retries without a pause, which is as unfair as with one.
# Stage: 1
# Feedback: FIFO order
def acquire(my):
    while not create("lock", EPHEMERAL):
        pass
def release(my):
    delete("lock")
