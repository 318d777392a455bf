# Wrong: a crashed client does not run give_up.
load("persistent.star", "acquire", "release")

def give_up(my):
    delete("lock-node")
