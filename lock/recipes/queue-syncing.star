"""A queue whose holder calls sync and checks its znode before writing."""

load("queue.star", "acquire", "give_up", "release")

in_order = True

def holds(my):
    sync()                              # blocks if the server cannot reach the leader
    return exists(my.place)
