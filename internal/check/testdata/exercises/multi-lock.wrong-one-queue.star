# Wrong: with one queue, clients wait for locks that they did not name.
load("multi.star", "modes", "share")
load("queue.star", "acquire", "give_up", "release")

places = 1000
