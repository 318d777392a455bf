# Wrong: a pause only postpones the moment at which the next writer enters.
load("readwrite.star", "acquire", "give_up", "leave", "share", "start", give_back = "release")

places = 1000

def release(my):
    give_back(my)
    if my.writes == 0 and my.writing:
        pause(5000)
        my.writing = leave(my.writing)
