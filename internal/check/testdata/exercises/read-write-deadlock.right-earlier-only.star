# Right: a client ignores later arrivals.
load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000

def acquire(my):
    return enter(my, in_the_way)

def in_the_way(queue, place, kind):
    return [name for name in queue[:queue.index(place)] if name.startswith(kind)]
