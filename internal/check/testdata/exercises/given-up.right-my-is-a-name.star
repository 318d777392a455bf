def acquire(state):
    state.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        my = state.place
        at = queue.index(my.strip())
        if at == 0:
            return
        departure = watch(queue[at - 1])
        if departure:
            wait(departure)

def release(state):
    delete(state.place)

def give_up(state):
    if state.place:
        delete(state.place)
