# The first lock of the course.
# Stage: 1
# Feedback: FIFO order
def acquire(my):
    while not create("x", EPHEMERAL):
        w = watch("x")
        if w:
            wait(w)

def release(my):
    delete("x")
