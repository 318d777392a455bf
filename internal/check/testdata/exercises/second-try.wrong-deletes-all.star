# Feedback: mutual exclusion

load("queue-marked.star", "acquire", "release")

def give_up(my):
    for name in retry(children):        # bug: includes the znodes of other clients
        surely(delete, name)
