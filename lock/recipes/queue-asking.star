"""A queue whose holder checks that its znode still exists before writing."""

load("queue.star", "acquire", "give_up", "release")

in_order = True
faulty = True

def holds(my):
    return exists(my.place)             # bug: a partitioned server returns stale data
