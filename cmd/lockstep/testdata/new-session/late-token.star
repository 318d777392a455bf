# The session can expire while the client draws its token.
load("queue.star", "release", enter = "acquire")

def acquire(my):
    enter(my)
    my.fence = set(my.lock, "", version = -1).version
