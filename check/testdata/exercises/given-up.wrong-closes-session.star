# Wrong: a client that has closed its session cannot try again.
# Feedback: release and reuse
load("queue.star", "acquire", "release")

def give_up(my):
    stop()
