def acquire(my):
    my.mark = "lock-" + "a very long name " * 8 + unique() + "-"
    my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        fail("the lock is taken and " * 30)

def release(my):
    surely(delete, my.place)

def give_up(my):
    for name in retry(children):
        if name.startswith(my.mark):
            surely(delete, name)

# Explanation: 9: c2's acquire fails: the lock is taken and
# Explanation: c2 calls give_up.
# Explanation: c1 creates lock-a very lo…
