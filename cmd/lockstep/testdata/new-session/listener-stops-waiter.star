# A listener tells the waiter of the expiry.
def listen(my):
    wait(watch_state(LOST))
    my.lost = True

def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    background(listen, my)
    while True:
        ahead = [n for n in sorted(children()) if n < my.place]
        if my.lost:
            fail("its session expired")
        if not ahead:
            return
        before = watch(ahead[-1])
        if before:
            wait(before)

def release(my):
    surely(delete, my.place)
