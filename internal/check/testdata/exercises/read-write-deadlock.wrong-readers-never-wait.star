# Wrong: a reader enters while a writer holds the lock.
load("readwrite.star", "enter", "give_up", "release", "share", "start")

places = 1000

def acquire(my):
    return enter(my, lambda queue, place, kind: [] if kind else queue[:queue.index(place)])
