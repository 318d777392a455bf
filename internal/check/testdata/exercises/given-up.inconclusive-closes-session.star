# Trying again would need a second session, which Lockstep does not simulate.
# Feedback: second session after stop()
load("queue.star", "acquire", "release")

def give_up(my):
    stop()
