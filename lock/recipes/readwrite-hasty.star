"""A read/write lock that deletes the write znode too early in a downgrade."""

load("readwrite.star", "acquire", "give_up", "leave", "share", "start", give_back = "release")

places = 1000
faulty = True

def release(my):
    give_back(my)
    if my.writes == 0:
        my.writing = leave(my.writing)  # bug: lets the next writer in during the read
