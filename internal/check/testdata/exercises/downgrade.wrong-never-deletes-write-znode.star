# Wrong: after a downgrade, the write znode blocks the other clients forever.
load("readwrite.star", "acquire", "give_up", "leave", "share", "start")

places = 1000

def release(my):
    if my.mode == "read":
        my.reads -= 1
        my.reading = leave(my.reading)
    else:
        my.writes -= 1
        if my.reads == 0:
            my.writing = leave(my.writing)
