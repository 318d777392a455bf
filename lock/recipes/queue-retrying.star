"""After a lost reply, a client joins the queue again."""

load("queue.star", "give_up", "release", wait_in_line = "acquire")

in_order = True
faulty = True

def acquire(my):
    while attempt(wait_in_line, my) == LOST:    # bug: the first attempt may have left a znode
        continue
    return "it has the lowest sequence number"
