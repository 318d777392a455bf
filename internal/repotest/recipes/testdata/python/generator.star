def acquire(my):
    my.node = create("n", EPHEMERAL_SEQUENTIAL)
    while any(name < my.node
              for name in children()):
        pause(100)

def release(my):
    delete(my.node)
