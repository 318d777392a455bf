# Wrong: every reader waits for all earlier clients, so readers do not share.
load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000

def acquire(my):
    return enter(my, lambda queue, place, kind: queue[:queue.index(place)])
