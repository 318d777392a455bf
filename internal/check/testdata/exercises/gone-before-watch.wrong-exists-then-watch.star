# Wrong: the znode can be deleted between the two requests.
load("queue.star", "give_up", "release")

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        if exists(queue[at - 1]):
            wait(watch(queue[at - 1]))
