def backoff(n):
    ms = 100
    for _ in range(min(n, 4)):
        ms *= 2
    pause(ms)
def acquire(my):
    failures = 0
    while not create("m", EPHEMERAL):
        backoff(failures)
        failures += 1
def release(my):
    delete("m")
