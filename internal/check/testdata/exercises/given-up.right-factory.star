def make(prefix):
    def acquire(my):
        my.place = create(prefix, EPHEMERAL_SEQUENTIAL)
        while True:
            queue = by_number(children(), prefix)
            at = queue.index(my.place)
            if at == 0:
                return
            departure = watch(queue[at - 1])
            if departure:
                wait(departure)

    def release(my):
        delete(my.place)

    def give_up(my):
        if my.place:
            delete(my.place)

    return acquire, release, give_up

acquire, release, give_up = make("lock-")
