"""A correct lock that is released by closing the session."""

load("herd.star", "acquire")

def release(my):
    stop()
