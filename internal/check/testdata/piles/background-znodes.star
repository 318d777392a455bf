# A background task keeps creating znodes.
def beat():
    while True:
        create("n", EPHEMERAL_SEQUENTIAL)
        pause(100)
def acquire(my):
    background(beat)
    while not create("lock", EPHEMERAL):
        pause(100)
def release(my):
    delete("lock")
