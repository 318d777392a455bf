"""A try-lock whose delay grows with each attempt, in a helper."""

def back_off(my, attempt):
    my.slept += 1
    pause(min(100 * attempt, 2000))

def acquire(my):
    my.slept = 0
    attempt = 0
    while True:
        attempt = attempt + 1
        if create("owner", EPHEMERAL):
            return "attempt {}, {} sleeps".format(attempt, my.slept)
        back_off(my, attempt)

def release(my):
    delete("owner")
