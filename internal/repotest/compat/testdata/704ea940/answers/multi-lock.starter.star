places = 1000

modes = ["left", "right", "left+right", "right+left"]  # what `lockstep check` tries

# Called before each acquire. Returns the number of permits needed, or 0 for all.
def share(my):
    return (my.mode or "lock").split("+")  # no two holders may share one of these

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    my.znodes = []
    names = my.mode or "lock"  # such as "left+right"
    for name in sorted(names.split("+")):  # a fixed order prevents deadlock
        place = create(name + "/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
        my.znodes.append(name + "/" + place)
        wait_for_turn(name, place)
    return "it holds all of the locks"

def wait_for_turn(name, place):
    while True:
        queue = by_number(children(name), "lock-")
        at = queue.index(place)
        if at == 0:
            return
        departure = watch(name + "/" + queue[at - 1])
        if departure:
            wait(departure)

# Called to release the lock.
def release(my):
    while my.znodes:
        surely(delete, my.znodes.pop())  # in reverse order
