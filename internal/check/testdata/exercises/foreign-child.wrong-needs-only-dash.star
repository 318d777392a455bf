# Wrong: an unrelated child such as "a-note" also has a dash in its name.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted([n for n in children() if "-" in n], key = lambda n: int(n.split("-")[-1]))
        at = queue.index(my.place)
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)
