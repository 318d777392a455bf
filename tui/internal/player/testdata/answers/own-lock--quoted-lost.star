def findNode(prefix):
    retry(sync)
    for childName in retry(children):
        if childName.startswith(prefix):
            return childName
    return None

def enqueue(prefix):
    result = attempt(create, prefix, EPHEMERAL_SEQUENTIAL)
    if result == "LOST":
        result = findNode(prefix)
        if result == None:
            result = create(prefix, EPHEMERAL_SEQUENTIAL)
    return result

def acquire(my):
    my.prefix = "lock-" + unique() + "-"
    my.nodeName = enqueue(my.prefix)
    while True:
        sortedNodes = by_number(children(), "lock-")
        position = sortedNodes.index(my.nodeName)
        if position == 0:
            return True
        watcher = watch(sortedNodes[position - 1])
        if watcher:
            wait(watcher)

def release(my):
    surely(delete, my.nodeName)

def give_up(my):
    nodeName = findNode(my.prefix)
    if nodeName != None:
        surely(delete, nodeName)
