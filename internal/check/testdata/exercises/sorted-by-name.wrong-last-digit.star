# Wrong: the last digit gives the wrong order when the sequence passes from 9 to 10.
# Feedback: mutual exclusion
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children(), key = lambda name: name[-1])
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)
