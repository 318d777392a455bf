# Relies on the order of children().
# Stage: 1
def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        line = children()
        i = line.index(my.node)
        if i == 0:
            return
        w = watch(line[i - 1])
        if w:
            wait(w)

def release(my):
    delete(my.node)
