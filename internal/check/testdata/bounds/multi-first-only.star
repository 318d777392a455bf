"""A multi-lock that takes only the first of its locks."""

load("multi.star", "modes", "release", "share", "wait_for_turn")

places = 1000

def acquire(my):
    name = sorted(my.mode.split("+"))[0]
    place = create(name + "/lock-", EPHEMERAL_SEQUENTIAL, parents = True)
    my.znodes = [name + "/" + place]
    wait_for_turn(name, place)
