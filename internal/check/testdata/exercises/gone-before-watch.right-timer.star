def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        wait(watch(queue[at - 1]), timeout = 60000)

def release(my):
    surely(delete, my.place)

def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

# Feedback: only a timer wakes c2
