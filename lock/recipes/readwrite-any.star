"""A read/write lock in which readers wait for every writer, even later ones."""

load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000
faulty = True

def acquire(my):
    return enter(my, in_the_way)

def in_the_way(queue, place, kind):
    return [name for name in queue if name.startswith(kind) and name != place]  # bug: includes later arrivals
