"""Redlock without the elapsed-time check."""

load("redlock.star", "ask", "give_back", "release")

service = "redis masters"
faulty = True

def acquire(my):
    while True:
        votes = ask(my)
        if votes > len(masters()) / 2:  # bug: the lease may already have expired
            return "%d of %d masters granted it (elapsed time not checked)" % (votes, len(masters()))
        give_back(my)
        pause(200)
