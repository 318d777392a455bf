# Wrong: the last znode in the queue may belong to another client.
load("queue.star", "acquire", "release")

def give_up(my):
    queue = by_number(children(), "lock-")
    if queue:
        delete(queue[-1])
