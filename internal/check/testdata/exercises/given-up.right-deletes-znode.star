# Right: a client that gives up deletes its znode.
load("queue.star", "acquire", "release")

def give_up(my):
    if my.place:
        delete(my.place)
