"""A multi-lock that keeps the locks it has acquired after timing out on another."""

load("multi.star", "acquire", "modes", "release", "share")

places = 1000
faulty = True

# Bug: there is no give_up.
