"""A correct lock with a task that runs until the session closes."""

load("queue.star", "acquire", "release", "give_up")

def monitor():
    while True:
        wait(watch("config"), timeout = 5000)

def start(my):
    background(monitor)
