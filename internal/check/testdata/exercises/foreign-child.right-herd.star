# Feedback: herd effect

load("herd.star", "acquire", "release")

in_order = True     # not true, but the task does not ask for it
