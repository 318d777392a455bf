"""A queue whose holder checks its lock before writing, but has no fencing token."""

load("queue-asking.star", "give_up", "holds", "release", take = "acquire")

in_order = True
faulty = True

def acquire(my):
    return take(my)                     # bug: without a token, the account accepts a late write
