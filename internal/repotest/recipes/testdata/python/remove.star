def acquire(my):
    my.node = create("n", EPHEMERAL_SEQUENTIAL)
    while True:
        others = children()
        others.remove(my.node)
        others.sort()
        others.reverse()
        if others == [] or others[-1] > my.node:
            return True
        pause(20)
        print("was behind", others)

def release(my):
    delete(my.node)
