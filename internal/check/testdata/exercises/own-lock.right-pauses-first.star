# Slow, but no pause takes the place of a notification.
def acquire(my):
    my.mark = "lock-" + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    pause(700)
    while True:
        q = by_number(children(), "lock-")
        at = q.index(my.place)
        if at == 0:
            return
        w = watch(q[at-1])
        if w:
            wait(w, timeout = 60000)
        else:
            pause(10)

def release(my):
    surely(delete, my.place)
def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

# On an ensemble: lag.read
