"""Redlock that abandons its keys at the first error."""

load("redlock.star", "give_back", "release")

service = "redis masters"
faulty = True

def acquire(my):
    while True:
        votes = attempt(ask_until_error, my)
        if votes != LOST:               # bug: the keys are not deleted after an error
            if votes > len(masters()) / 2:
                valid = my.lease - my.lease / 100 - 2
                return "%d of %d masters granted it, valid for %d ms" % (votes, len(masters()), valid)
            give_back(my)
        pause(200)

def ask_until_error(my):
    my.token = unique()
    return len([m for m in masters() if m.set(my.lock, my.token, nx = True, px = my.lease)])
