# Waits for a znode that may be deleted already.
# Stage: 1
# Feedback: progress
def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        line = by_number(children(), "n-")
        i = line.index(my.node)
        if i == 0:
            return
        wait(watch(line[i - 1]))

def release(my):
    delete(my.node)
