def number(name):
    return str(int(name[-10:], 10))     # bug: "10" sorts before "9"

def acquire(my):
    my.node = create("n-", EPHEMERAL_SEQUENTIAL)
    while True:
        names, changed = watch_children()
        if min([number(n) for n in names]) == number(my.node):
            return
        wait(changed)

def release(my):
    delete(my.node)
