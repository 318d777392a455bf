def acquire(my):
    my.nodePrefix = "lock-" + unique() + "-"
    while attempt(waitInLine, my) == LOST:
        continue

def findOwnNode(prefix):
    sync()
    for child in children():
        if child.startsWith(prefix):
            return child
    return None

def waitInLine(my):
    my.place = findOwnNode(my.nodePrefix)
    if my.place == None:
        my.place = create(my.nodePrefix, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        if queue[0] == my.place:
            return
        departure = watch(queue[queue.index(my.place) - 1])
        if departure:
            wait(departure)

def release(my):
    surely(delete, my.place)
