"""A queue sorted by znode name instead of sequence number."""

load("queue.star", "give_up", "release")

faulty = True

def acquire(my):
    my.place = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = sorted(children())      # bug: c1-…2 sorts before c2-…1
        at = queue.index(my.place)
        if at == 0:
            return "its znode sorts first"
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)
