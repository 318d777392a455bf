# Leaves the release to the end of the session.
# Stage: 1
# Feedback: progress
def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        w = watch(line[i - 1])
        if w:
            wait(w)

def release(my):
    pass
