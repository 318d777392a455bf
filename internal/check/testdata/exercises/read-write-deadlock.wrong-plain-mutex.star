# Feedback: property: sharing

load("queue.star", "acquire", "release")
