# Wrong: it leaves the queue that it waited in, but keeps the lock that it has.
load("multi.star", "acquire", "modes", "release", "share")

places = 1000

def give_up(my):
    if my.znodes:
        delete(my.znodes.pop())
