# Right: the write znode stays until the client has also finished reading.
load("readwrite.star", "acquire", "give_up", "leave", "share", "start", give_back = "release")

places = 1000

def release(my):
    give_back(my)
    if my.writes == 0 and my.reads == 0:
        my.writing = leave(my.writing)
