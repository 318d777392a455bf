# Feedback: sleeps

load("herd.star", "release", take = "acquire")

def acquire(my):
    pause(2000)
    return take(my)
