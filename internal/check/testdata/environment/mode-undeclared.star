load("herd.star", "release", enter = "acquire")

modes = ["normal"]

def acquire(my):
    if my.mode not in ("forced", "normal") or my.mode == "normal":
        enter(my)
