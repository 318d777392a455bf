# Right: a client that gives up deletes all of its znodes.
load("multi.star", "acquire", "modes", "release", "share")

places = 1000

def give_up(my):
    release(my)
