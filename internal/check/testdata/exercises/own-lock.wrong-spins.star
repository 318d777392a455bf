# Lists the queue again at once.
# Stage: 3
# Feedback: polls
def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        pass

def release(my):
    delete(my.node)
