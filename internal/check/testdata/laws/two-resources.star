"""A lock on two resources, which every client takes in alphabetical order."""

modes = ["a,b", "b,a"]
places = 2

def share(my):
    return my.mode.split(",")

def acquire(my):
    my.taken = []
    for name in sorted(share(my)):
        while not create(name, EPHEMERAL):
            gone = watch(name)
            if gone:
                wait(gone)
        my.taken.append(name)

def release(my):
    give_up(my)     # free both

def give_up(my):
    for name in my.taken or []:
        delete(name)
    my.taken = []
