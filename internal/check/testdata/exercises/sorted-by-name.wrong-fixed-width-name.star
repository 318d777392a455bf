# Wrong: it works only if every client's name has two characters.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children(), key = lambda name: name[3:])
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

# Needs names other than c1 and c2.
