# After a failed try, a waiter sits out a deadline, and adds 500 znodes meanwhile.
def acquire(my):
    while not create("owner", EPHEMERAL):
        penalty = deadline(50000)
        while not penalty.passed:
            create("note-", EPHEMERAL_SEQUENTIAL)
            pause(100)

def release(my):
    delete("owner")
