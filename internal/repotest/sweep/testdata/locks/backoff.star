"""Looks before it tries, and doubles its pause up to a limit."""

def acquire(my):
    delay = 50
    while exists("mutex") or not create("mutex", EPHEMERAL):
        pause(delay)
        delay = min(2 * delay, 3000)
    return "it created the znode"

def release(my):
    delete("mutex")
