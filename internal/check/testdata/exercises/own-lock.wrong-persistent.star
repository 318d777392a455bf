# Its znode outlives a crash.
# Stage: 2
# Feedback: recovery
def acquire(my):
    my.node = create("n-", PERSISTENT_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        w = watch(line[i - 1])
        if w:
            wait(w)

def release(my):
    delete(my.node)
