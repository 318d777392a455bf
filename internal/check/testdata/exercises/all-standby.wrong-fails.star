# Feedback: recovery from faults

load("standby.star", "release")

def acquire(my):
    while not create("active", EPHEMERAL):      # bug: a lost request ends the job
        change = watch("active")
        if change:
            wait(change)

def give_up(my):
    release(my)
