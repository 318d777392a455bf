def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    line = sorted(children())
    while line[0] != my.node:
        wait(watch(line[line.index(my.node) - 1]))

def release(my):
    delete(my.node)
