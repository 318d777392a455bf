# Takes the first wakeup for its turn.
# Stage: 2
# Feedback: mutual exclusion
# Explanation: c2 crashes.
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
            return

def release(my):
    delete(my.node)
