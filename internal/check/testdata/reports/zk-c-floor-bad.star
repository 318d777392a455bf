"""The predecessor is chosen by full name, although the children are sorted by sequence number."""

def suffix(name):
    return name.rsplit("-", 1)[1]

def child_floor(sorted_data, element):
    ret = None
    for i in range(len(sorted_data)):
        if sorted_data[i] < element:
            ret = sorted_data[i]
    return ret

def zkr_lock_operation(my):
    vector = sorted(children(), key = suffix)
    lessthanme = child_floor(vector, my.id)
    if lessthanme == None:
        return vector[0] == my.id
    watcher = watch(lessthanme)
    if watcher:
        wait(watcher)
    return False

def acquire(my):
    my.id = create("x-%s-" % my.name, EPHEMERAL_SEQUENTIAL)
    while not zkr_lock_operation(my):
        pause(1)

def release(my):
    delete(my.id)
