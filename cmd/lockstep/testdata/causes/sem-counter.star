places = 2

def share(my):
    return 1

def add(my, n):
    while not create("guard", EPHEMERAL):
        pause(100)
    count = int(get(my.lock) or "0")
    fits = count <= places or n < 0
    if fits:
        set(my.lock, count + n)
    delete("guard")
    return fits

def acquire(my):
    while not add(my, 1):
        pause(100)

def release(my):
    add(my, -1)
