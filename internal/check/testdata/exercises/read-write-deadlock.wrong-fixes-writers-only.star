# Wrong: a reader still waits for a later writer.
load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000

def acquire(my):
    return enter(my, in_the_way)

def in_the_way(queue, place, kind):
    if kind == "":
        return queue[:queue.index(place)]
    return [name for name in queue if name.startswith(kind)]
