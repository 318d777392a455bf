"""A queue in which a client that gives up leaves its znode behind."""

load("queue.star", "acquire", "release")

in_order = True
faulty = True

# Bug: there is no give_up to delete the znode after a failed acquire.
