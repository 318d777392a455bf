# Feedback: property: sharing

load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000

def acquire(my):
    return enter(my, in_the_way)

def in_the_way(queue, place, kind):
    ahead = queue[:queue.index(place)]
    return ahead if any([name.startswith(kind) for name in ahead]) else []      # bug: may watch another reader
